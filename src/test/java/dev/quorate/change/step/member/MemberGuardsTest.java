package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RaftRole;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps that stop, remove and start a member refuse by themselves, whatever plan they are in. */
class MemberGuardsTest {

    private static final Path DATA = Path.of("/var/lib/etcd");

    private final FakeHost host =
            new FakeHost("etcd1").withService("etcd.service", State.RUNNING).withOpenFiles("");
    private final Node node = TestNode.on(host, DATA);
    private final FakeCluster cluster = new FakeCluster("http://e1", "http://e2", "http://e3")
            .member(1, "etcd1", "http://e1")
            .member(2, "etcd2", "http://e2")
            .member(3, "etcd3", "http://e3")
            .answering("http://e1", 1, 2, 100)
            .answering("http://e2", 2, 2, 100);
    private final RunningCluster running = LivingMembers.living(cluster);

    @Test
    void doesNotStopAMemberWhoseVoteIsNeeded() throws Exception {
        Step step = StopMember.keepingQuorum(node, running);

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        "the cluster would have no quorum without this member: 1 of 3 voting members would be"
                                + " healthy, and 2 are required",
                        "run 'status' to see which other members are unhealthy and repair them first"));
        assertThatThrownBy(step::apply).hasMessageContaining("the cluster would have no quorum");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void doesNotCountOnAMemberThatRaftHasAsALearner() throws Exception {
        cluster.answering("http://e3", 3, 2, 100).serve("http://e3", "/metrics", "etcd_server_is_learner 1\n");
        RestartCause always = () -> StepState.needed("asked for");

        assertThat(StopMember.keepingQuorum(node, running).inspect()).isInstanceOf(StepState.Blocked.class);
        assertThat(new RestartMember(node, List.of(always), running, ExpectedVotes.NONE, RestartRules.allowing(false))
                        .inspect())
                .asString()
                .contains("1 of 2 voting members would be healthy");
    }

    @Test
    void saysNothingOfALearnerThatTheLeaderLacks() throws Exception {
        cluster.unstarted(4, "http://e4:2380", true);
        cluster.serve(
                "http://e2",
                "/debug/vars",
                "\"raft.status\": {\"1\":{\"match\":9},\"2\":{\"match\":9},\"3\":{\"match\":9}}");

        assertThat(running.withVotes(running.probe()).members())
                .extracting(MemberState::raft)
                .containsOnly(RaftRole.AS_LISTED);
    }

    @Test
    void believesAVoteMoreThanAMetric() throws Exception {
        cluster.answering("http://e3", 3, 2, 100).serve("http://e3", "/metrics", "etcd_server_is_learner 1\n");
        cluster.serve("http://e3", "/debug/vars", "\"raft.status\": {\"id\":\"3\",\"vote\":\"2\",\"progress\":{}}");

        assertThat(StopMember.keepingQuorum(node, running).inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void countsALearnerThatHasVotedAndNoMemberThatTheLeaderLacks() throws Exception {
        cluster.learner(4, "etcd4", "http://e4").answering("http://e4", 4, 2, 100);
        cluster.serve("http://e4", "/debug/vars", "\"raft.status\": {\"vote\":\"2\"}");
        cluster.serve(
                "http://e2",
                "/debug/vars",
                "\"raft.status\": {\"vote\":\"2\",\"progress\":{\"1\":{\"match\":9},\"2\":{\"match\":9},\"4\":{\"match\":9}}}");

        assertThat(running.withVotes(running.probe()).members())
                .filteredOn(MemberState::votes)
                .extracting(MemberState::name)
                .containsExactly("etcd1", "etcd2", "etcd4");
    }

    @Test
    void doesNotTrustThatTheMemberWasRemoved() throws Exception {
        Step step = StopMember.afterRemoval(node, running);

        assertThat(step.inspect()).hasFieldOrPropertyWithValue("step", "remove member");
        assertThatThrownBy(step::apply).hasMessageContaining("the cluster would have no quorum");
    }

    @Test
    void stopsAMemberThatHasNoVoteNow() throws Exception {
        cluster.answering("http://e1", 1, 0, 100).answering("http://e3", 3, 2, 100);

        StopMember.keepingQuorum(node, running).apply();

        assertThat(host.changes()).containsExactly("stop etcd.service");
    }

    @Test
    void aMemberThatAnswersWithoutALeaderIsNoVoteForARemoval() throws Exception {
        cluster.answering("http://e3", 3, 0, 100);

        assertThat(new RemoveMember(new JoiningMember(node), running).inspect())
                .isEqualTo(StepState.blocked(
                        "the cluster would have no quorum without this member: 1 of 2 voting members would be"
                                + " healthy, and 2 are required",
                        "run 'status' to see which other members are unhealthy and repair them first"));
    }

    @Test
    void doesNotStartAMemberWhileAMajorityRunsThatCannotBeComparedWithIt() throws Exception {
        FakeCluster slow = new FakeCluster("http://e1", "http://e2", "http://e3").frozen("http://e2");
        assertThat(new StoppedData(node, LivingMembers.living(slow), Duration.ofMillis(100), _ -> {}).refusal())
                .isEmpty();

        slow.frozen("http://e3");

        assertThat(new StoppedData(node, LivingMembers.living(slow), Duration.ofMillis(100), _ -> {}).refusal())
                .get()
                .extracting(StepState.Blocked::reason)
                .asString()
                .contains("cannot be compared");
    }

    @Test
    void neverStartsAMemberThatHasADatabaseAndNoLog() throws Exception {
        host.withService("etcd.service", State.STOPPED)
                .withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(DATA.resolve("member/snap/db"), "keys", FileAccess.PRIVATE)
                .withFile(DATA.resolve("member/wal/0.tmp"), "", FileAccess.PRIVATE)
                .answeringBeginning("sh -c 'export LC_ALL=C", "");
        Step step = new StartMember(node, running.at(cluster.endpoints()));

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        "etcd1 has a database, but no write-ahead log in /var/lib/etcd/member/wal",
                        Hint.fix("check that the disk with the write-ahead log is mounted")
                                .plus(
                                        "; ",
                                        Hint.diagnose(
                                                "if the log is lost, run 'recover' to see how to keep the data"))));
        assertThatThrownBy(step::apply).hasMessageContaining("no write-ahead log");
        assertThat(host.changes()).isEmpty();

        host.withFile(DATA.resolve("member/wal/0-0.wal"), "log", FileAccess.PRIVATE);
        assertThat(step.inspect()).isEqualTo(StepState.needed("stopped"));
    }

    @Test
    void doesNotSendAnUpgradedMemberBackToItsOldVersion() throws Exception {
        assertThat(node.programs().judge(new EtcdVersion(3, node.version().minor() + 1, 0)))
                .asString()
                .contains("set etcd.version")
                .doesNotContain("at that path");
    }

    @Test
    void doesNotTakeAMemberForAnotherOfTheSameName() throws Exception {
        cluster.answering("http://e3", 3, 2, 100)
                .member(4, "etcd1", "http://e4")
                .answering("http://e4", 4, 2, 100);
        RestartCause always = () -> StepState.needed("asked for");

        for (Step step : List.of(
                new RemoveMember(new JoiningMember(node), running),
                StopMember.keepingQuorum(node, running),
                new RestartMember(node, List.of(always), running, ExpectedVotes.NONE, RestartRules.DEFAULT),
                new CheckMembers(List.of(new JoiningMember(node)), List.of(), running, Set.of()))) {
            assertThat(step.inspect())
                    .as(step.title())
                    .isInstanceOfSatisfying(
                            StepState.Blocked.class,
                            blocked -> assertThat(blocked.reason()).contains("cannot find the member by its name"));
        }
    }

    /** etcd1 was started with a copy of the data of etcd3. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotRemoveTheMemberWhoseNameACopyHasOverwritten(boolean copyIsListed) throws Exception {
        FakeCluster renamed = new FakeCluster("http://e2", "http://e3")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd1", "http://e1")
                .answering("http://e2", 2, 2, 100)
                .answering("http://e3", 3, 2, 100);
        if (copyIsListed) {
            renamed.member(4, "etcd1", "http://peer1:2380", "http://e1");
        }
        Node copy = node.with(node.settings()
                .with(
                        Setting.INITIAL_CLUSTER,
                        "etcd1=http://peer1:2380,etcd2=http://peer2:2380,etcd3=http://peer3:2380"));
        Step step = new RemoveMember(new JoiningMember(copy), LivingMembers.living(renamed));

        assertThatThrownBy(step::apply).hasMessageContaining("etcd3");
        assertThat(renamed.changes()).isEmpty();
        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.remedy())
                                .as("a copied configuration leaves the same member list")
                                .containsSubsequence(
                                        "if etcd3 was started with the name etcd1",
                                        "stop etcd on etcd1",
                                        "restart etcd on etcd3",
                                        "unavailable")
                                .doesNotContain("member remove"));
    }

    @Test
    void aJoiningMemberCountsTwoOthersOfOneNameAsTwo() {
        List<Member> listed = List.of(
                new Member(1, "a", List.of("http://h1:2380"), List.of(), false),
                new Member(2, "a", List.of("http://h2:2380"), List.of(), false),
                new Member(3, "", List.of("http://h3:2380"), List.of(), true));

        assertThat(UnmanagedMember.of("c", listed.getLast()).initialCluster(listed))
                .isEqualTo("1=http://h1:2380,2=http://h2:2380,c=http://h3:2380");
    }
}
