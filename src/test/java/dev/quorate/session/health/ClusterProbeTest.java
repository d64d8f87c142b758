package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.Reply;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterProbeTest {

    private static final Duration SOON = Duration.ofMillis(1_500);

    @Test
    void seesLeaderFollowersAndLag() throws Exception {
        ClusterState state = probe(three("http://a:2379")
                .answering("http://a:2379", 1, 2, 90)
                .answering("http://b:2379", 2, 2, 100)
                .answering("http://c:2379", 3, 2, 100));

        assertThat(state.members())
                .extracting(MemberState::role)
                .containsExactly(Role.FOLLOWER, Role.LEADER, Role.FOLLOWER);
        assertThat(state.votes()).isEqualTo(new Quorum(3, 3));
        assertThat(state.leader()).map(MemberState::name).contains("b");
        assertThat(state.raftIndex()).hasValue(100);
        assertThat(state.decides()).isEmpty();
    }

    @Test
    void takesTheListOfAMemberThatAnswersAlthoughAnotherListsItAsUnstarted() throws Exception {
        ClusterState state = probe(three("http://a:2379", "http://b:2379")
                .answering("http://a:2379", 1, 2, 90)
                .answering("http://b:2379", 2, 2, 90)
                .slow("http://b:2379", Duration.ofMillis(100))
                .namelessAt("http://a:2379", 2));

        assertThat(state.members()).extracting(MemberState::name).containsExactly("a", "b", "c");
    }

    @Test
    void saysThatTheListIsStaleIfNoBetterOneCanBeRead() throws Exception {
        FakeCluster cluster = three("http://a:2379", "http://b:2379")
                .answering("http://a:2379", 1, 2, 90)
                .answering("http://b:2379", 2, 2, 90);
        assertThat(probe(cluster).hasStaleList()).isFalse();

        cluster.namelessAt("http://a:2379", 2).namelessAt("http://b:2379", 2);

        assertThat(probe(cluster).hasStaleList()).isTrue();
    }

    @Test
    void asksADistantMemberAgainIfItsFirstStatusIsLate() throws Exception {
        ClusterState state = probe(three("http://a:2379", "http://b:2379")
                .answering("http://a:2379", 1, 2, 90)
                .answering("http://b:2379", 2, 2, 90)
                .answering("http://c:2379", 3, 2, 90)
                .slow("http://b:2379", Duration.ofMillis(200))
                .distant(Duration.ofMillis(500)));

        assertThat(state.votes()).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void thePromptNamesNoLeaderThatDoesNotAnswer() throws Exception {
        FakeCluster cluster =
                three("http://a:2379").answering("http://a:2379", 1, 2, 90).answering("http://c:2379", 3, 2, 90);

        Diagnosis any = Diagnosis.of(ClusterCondition.DEGRADED);

        assertThat(ClusterHealth.withAnsweringLeader(Optional.empty(), probe(cluster), any)
                        .leader())
                .isEmpty();
        assertThat(ClusterHealth.withAnsweringLeader(
                                Optional.empty(), probe(cluster.answering("http://b:2379", 2, 2, 90)), any)
                        .leader())
                .contains("b");
    }

    @Test
    void waitsForTheEndOfAnElection() throws Exception {
        FakeCluster cluster =
                three("http://a:2379").answering("http://a:2379", 1, 0, 90).answering("http://b:2379", 2, 3, 90);
        Sleeper election = _ -> cluster.answering("http://a:2379", 1, 1, 91).answering("http://b:2379", 2, 1, 91);

        var state = (ClusterState) ClusterProbe.afterElection(cluster, ProbeTimeouts.of(SOON), election);

        assertThat(state.votes()).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void doesNotTakeALeaderThatHasJustSteppedDownForANetworkSplit() throws Exception {
        FakeCluster cluster = three("http://a:2379")
                .answering("http://a:2379", 1, 3, 90)
                .answering("http://b:2379", 2, 3, 90)
                .answering("http://c:2379", 3, 0, 90);
        Sleeper heartbeat = _ -> cluster.answering("http://a:2379", 1, 1, 91)
                .answering("http://b:2379", 2, 1, 91)
                .answering("http://c:2379", 3, 1, 91);

        ProbeResult found = ClusterProbe.afterElection(cluster, ProbeTimeouts.of(SOON), heartbeat);

        assertThat(DiagnosisRules.diagnose(found).condition()).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void waitsForNoElectionThatTooFewMembersCouldWin() throws Exception {
        FakeCluster cluster = three("http://a:2379").answering("http://a:2379", 1, 0, 90);
        List<Duration> waited = new ArrayList<>();

        ClusterProbe.afterElection(cluster, ProbeTimeouts.of(SOON), waited::add);

        assertThat(waited).isEmpty();
    }

    @Test
    void tellsMembersInTheOrderOfTheirNames() throws Exception {
        ClusterState state = probe(new FakeCluster("http://a:2379")
                .unstarted(1)
                .member(2, "c", "http://c:2379")
                .member(3, "a", "http://a:2379")
                .member(4, "b", "http://b:2379")
                .answering("http://a:2379", 3, 3, 100));

        assertThat(state.members()).extracting(MemberState::name).startsWith("a", "b", "c");
    }

    @Test
    void learnsTheMembersFromWhicheverEndpointLives() throws Exception {
        ClusterState state = probe(three("http://a:2379", "http://b:2379")
                .frozen("http://a:2379")
                .answering("http://b:2379", 2, 2, 100)
                .answering("http://c:2379", 3, 2, 100));

        assertThat(state.members())
                .extracting(MemberState::role)
                .containsExactly(Role.UNREACHABLE, Role.LEADER, Role.FOLLOWER);
        assertThat(state.votes()).isEqualTo(new Quorum(3, 2));
        assertThat(state.quorum()).isTrue();
    }

    @Test
    void tellsADeadClusterWithinItsTime() throws Exception {
        long start = System.nanoTime();

        ClusterState state = probe(three("http://a:2379")
                .answering("http://a:2379", 1, 0, 90, "etcdserver: no leader")
                .frozen("http://b:2379"));

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
        assertThat(state.members())
                .extracting(MemberState::role)
                .containsExactly(Role.LEADERLESS, Role.UNREACHABLE, Role.UNREACHABLE);
        assertThat(state.votes()).isEqualTo(new Quorum(3, 0));
        assertThat(state.quorum()).isFalse();
    }

    @Test
    void tellsWhyNoEndpointAnswers() throws Exception {
        ProbeResult probed =
                ClusterProbe.probe(new FakeCluster("http://a:2379", "http://b:2379").frozen("http://b:2379"), SOON);

        assertThat(probed)
                .isInstanceOfSatisfying(
                        ProbeResult.Nothing.class,
                        nothing -> assertThat(nothing.replies())
                                .extracting(Reply::endpoint)
                                .containsExactlyInAnyOrder(
                                        new Endpoint("http://a:2379"), new Endpoint("http://b:2379")));
    }

    @Test
    void waitsForAMemberThatIsSlowButNotForOneThatIsDead() throws Exception {
        ProbeTimeouts time = new ProbeTimeouts(Duration.ofMillis(100), Duration.ofSeconds(20), Duration.ofSeconds(40));
        long start = System.nanoTime();

        ProbeResult probed = ClusterProbe.probe(
                three("http://a:2379")
                        .answering("http://a:2379", 1, 1, 100)
                        .answering("http://b:2379", 2, 1, 100)
                        .slow("http://b:2379", Duration.ofMillis(500))
                        .blackHole("http://c:2379"),
                time);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
        assertThat(((ClusterState) probed).members())
                .extracting(MemberState::role)
                .containsExactly(Role.LEADER, Role.FOLLOWER, Role.UNREACHABLE);
        assertThat(((ClusterState) probed).members().get(1).latency()).isGreaterThan(Duration.ofMillis(500));
    }

    @Test
    void waitsAsLongAsTheyNeedWhereAllAreSlow() throws Exception {
        ProbeTimeouts time = new ProbeTimeouts(Duration.ofMillis(100), Duration.ofMillis(150), Duration.ofSeconds(20));
        Duration slow = Duration.ofMillis(400);

        ProbeResult probed = ClusterProbe.probe(
                three("http://a:2379", "http://b:2379")
                        .answering("http://a:2379", 1, 1, 100)
                        .answering("http://b:2379", 2, 1, 100)
                        .answering("http://c:2379", 3, 1, 100)
                        .slow("http://a:2379", slow)
                        .slow("http://b:2379", slow)
                        .slow("http://c:2379", slow),
                time);

        assertThat(((ClusterState) probed).votes()).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void asksAgainWhereACallGaveUpBeforeTheTimeWasOver() throws Exception {
        ClusterState state = probe(new FakeCluster("http://a:2379")
                .member(1, "a", "http://a:2379")
                .answering("http://a:2379", 1, 1, 100)
                .unanswered("http://a:2379", 3));

        assertThat(state.votes()).isEqualTo(new Quorum(1, 1));
    }

    @Test
    void asksAgainForTheStatusOfAMemberWhoseCallGaveUp() throws Exception {
        ClusterState state = probe(three("http://a:2379")
                .answering("http://a:2379", 1, 1, 100)
                .answering("http://b:2379", 2, 1, 100)
                .answering("http://c:2379", 3, 1, 100)
                .unanswered("http://c:2379", 1));

        assertThat(state.votes()).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void tellsSoonThatNothingTakesConnectionsAnywhere() throws Exception {
        ProbeTimeouts time = new ProbeTimeouts(Duration.ofMillis(100), Duration.ofSeconds(20), Duration.ofSeconds(40));
        long start = System.nanoTime();

        ProbeResult probed = ClusterProbe.probe(new FakeCluster("http://a:2379").blackHole("http://a:2379"), time);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
        assertThat(probed).isInstanceOf(ProbeResult.Nothing.class);
        assertThat(((ProbeResult.Nothing) probed).replies().getFirst().failure())
                .hasValueSatisfying(
                        failure -> assertThat(failure.what()).isEqualTo("no response from http://a:2379 within 0.1 s"));
    }

    @Test
    void believesAQuorumItCannotSeeOnceItDecides() throws Exception {
        ClusterState state = probe(three("http://tunnel:12379").answering("http://tunnel:12379", 2, 1, 100));

        assertThat(state.votes().present()).isFalse();
        assertThat(state.decides()).contains(true);
        assertThat(state.quorum()).isTrue();
        assertThat(state.members().get(1).endpoint()).contains(new Endpoint("http://tunnel:12379"));
        assertThat(state.leader()).map(MemberState::name).contains("a");
    }

    /** They list the members without asking the others. */
    @ParameterizedTest
    @ValueSource(strings = {"3.2.32", "3.3.27", "3.4.23"})
    void provesTheQuorumOfOlderMembersByReadingAKey(String version) throws Exception {
        FakeCluster cluster = three("http://a:2379").running(version).answering("http://a:2379", 1, 1, 100);

        assertThat(probe(cluster).quorum()).isTrue();
        assertThat(probe(cluster.withoutQuorum()).quorum()).isFalse();
    }

    @Test
    void doesNotBelieveALeaderThatCanNoLongerDecide() throws Exception {
        ClusterState state = probe(
                three("http://a:2379").answering("http://a:2379", 1, 1, 100).withoutQuorum());

        assertThat(state.decides()).contains(false);
        assertThat(state.quorum()).isFalse();
    }

    @Test
    void doesNotCountLearnersAndCountsMembersThatNeverStarted() throws Exception {
        ClusterState state = probe(new FakeCluster("http://a:2379")
                .member(1, "a", "http://a:2379")
                .learner(2, "b", "http://b:2379")
                .unstarted(3)
                .answering("http://a:2379", 1, 1, 100)
                .answering("http://b:2379", 2, 1, 100));

        assertThat(state.members())
                .extracting(MemberState::role)
                .containsExactly(Role.LEADER, Role.LEARNER, Role.UNSTARTED);
        assertThat(state.votes()).isEqualTo(new Quorum(2, 1));
    }

    @Test
    void doesNotTakeAnotherMemberForTheOneAsked() throws Exception {
        ClusterState state = probe(three("http://a:2379")
                .answering("http://a:2379", 1, 1, 100)
                .answering("http://b:2379", 1, 1, 100)
                .answering("http://c:2379", 3, 1, 100));

        assertThat(state.members().get(1).role()).isEqualTo(Role.UNREACHABLE);
        assertThat(state.members().get(1).failure())
                .hasValueSatisfying(failure ->
                        assertThat(failure.what()).isEqualTo("http://b:2379 is served by another member or cluster"));
    }

    @Test
    void readsAlarmsFromWhatMembersTell() throws Exception {
        ClusterState state = probe(three("http://a:2379")
                .answering("http://a:2379", 1, 1, 100, "memberID:2 alarm:NOSPACE ")
                .answering("http://b:2379", 2, 1, 100, "memberID:2 alarm:NOSPACE ")
                .answering("http://c:2379", 3, 1, 100, "memberID:2 alarm:NOSPACE ", "memberID:3 alarm:CORRUPT "));

        assertThat(state.alarms()).containsExactly(new Alarm(2, Alarm.Type.NOSPACE), new Alarm(3, Alarm.Type.CORRUPT));
        assertThat(state.alarmsOf(state.members().get(1))).containsExactly(new Alarm(2, Alarm.Type.NOSPACE));
    }

    @Test
    void readsAlarmsOfMembersWithTheHighestIds() throws Exception {
        ClusterState state = probe(new FakeCluster("http://a:2379")
                .member(-1, "a", "http://a:2379")
                .answering(
                        "http://a:2379",
                        -1,
                        -1,
                        100,
                        "memberID:18446744073709551615 alarm:NOSPACE ",
                        "memberID:18446744073709551616 alarm:NOSPACE "));

        assertThat(state.alarms()).containsExactly(new Alarm(-1, Alarm.Type.NOSPACE));
    }

    @Test
    void readsAlarmsThatNameNoMember() throws Exception {
        ClusterState state = probe(three("http://a:2379").answering("http://a:2379", 1, 1, 100, "alarm:CORRUPT "));

        assertThat(state.alarms()).containsExactly(new Alarm(0, Alarm.Type.CORRUPT));
    }

    private static FakeCluster three(String... endpoints) {
        return new FakeCluster(endpoints)
                .member(1, "a", "http://a:2379")
                .member(2, "b", "http://b:2379")
                .member(3, "c", "http://c:2379");
    }

    private static ClusterState probe(FakeCluster cluster) throws InterruptedException {
        ProbeResult probed = ClusterProbe.probe(cluster, SOON);
        assertThat(probed).isInstanceOf(ClusterState.class);
        return (ClusterState) probed;
    }

    @Test
    void probesOnceInADryRunAndEveryTimeOtherwise() throws Exception {
        FakeCluster cluster = three("http://a:2379").answering("http://a:2379", 1, 1, 90);
        var settings = new EtcdSettings(
                cluster.endpoints(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Duration limit = Duration.ofSeconds(2);

        try (CachedClients dry = CachedClients.forDryRun(_ -> cluster);
                CachedClients real = new CachedClients(_ -> cluster)) {
            assertThat(ClusterProbe.probe(dry.connect(settings), limit))
                    .isSameAs(ClusterProbe.probe(dry.connect(settings), limit));
            assertThat(ClusterProbe.probe(real.connect(settings), limit))
                    .isNotSameAs(ClusterProbe.probe(real.connect(settings), limit));
        }
    }

    @Test
    @Timeout(20)
    void listsTheMembersOfADistantClusterWithoutWaitingForAQuorum() {
        FakeCluster cluster = three("http://a:2379")
                .answering("http://a:2379", 1, 0, 90)
                .withoutQuorum()
                .distant(Duration.ofSeconds(2));

        assertThat(RunningCluster.members(cluster)).hasSize(3);
    }

    @Test
    void ignoresAnEarlyStatusFromAnAddressThatNoMemberHasAnyMore() throws Exception {
        FakeCluster cluster = three("http://a:2379")
                .answering("http://a:2379", 1, 2, 90)
                .answering("http://b:2379", 2, 2, 90)
                .answering("http://old:2379", 3, 2, 90)
                .distant(Duration.ofSeconds(2));
        cluster.connectInAdvance(List.of(new Endpoint("http://b:2379"), new Endpoint("http://old:2379")));

        assertThat(probe(cluster).votes().healthy()).isEqualTo(2);
    }
}
