package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.PeerLink.Result;
import dev.quorate.diagnosis.evidence.PeerNetwork;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A cause is a fact only if it was observed now. */
class CausesTest {

    @Test
    void aDiskThatHasRoomAgainIsNotCalledFull() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .ended("write: no space left on device")
                .diagnosis();

        assertThat(found.causes())
                .extracting(Cause::text)
                .containsExactly(
                        "etcd3: its last log entry: write: no space left on device (its disk has 50 GB free now)");
        assertThat(actions(found)).containsExactly(Action.START_MEMBERS);
    }

    @Test
    void whatALogLineMeansIsAGuess() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .ended("walpb: crc mismatch")
                .diagnosis();

        assertThat(facts(found)).containsExactly("etcd3: its last log entry: walpb: crc mismatch");
        assertThat(found.causes().getLast().text()).startsWith("etcd3: probably the write-ahead log was damaged");
    }

    @Test
    void aMistypedSettingIsNamed() {
        Diagnosis found = new BrokenCluster()
                .ended("flag provided but not defined: -nmae")
                .diagnosis();

        assertThat(found.causes())
                .extracting(Cause::kind)
                .containsExactly(Cause.Kind.SETTING_REFUSED, Cause.Kind.LOG_ENTRY);
        assertThat(found.next()).contains("remove or rename the flag");
    }

    @Test
    void namesThatDoNotResolveReplaceTheSearchInTheLogs() {
        Diagnosis found = new BrokenCluster()
                .unanswering()
                .unanswering()
                .with(link("etcd1", "etcd2", Result.NAME_UNRESOLVED), link("etcd2", "etcd1", Result.CONNECTED))
                .diagnosis();

        assertThat(facts(found)).containsExactly("etcd1: its host cannot resolve these peer names: etcd2.test");
        assertThat(actions(found)).containsExactly(Action.REPAIR_NAMES);
    }

    @Test
    void aOneWayBlockIsFoundWhileTheClusterServes() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .with(link("etcd1", "etcd2", Result.UNREACHABLE), link("etcd2", "etcd1", Result.CONNECTED))
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.PEER_UNREACHABLE);
        assertThat(facts(found))
                .containsExactly("etcd2: its peer URL https://etcd2.test:2380 cannot be reached from etcd1 (why)");
    }

    @Test
    void aRefusalIsABlockOnlyIfThePortIsOpen() {
        PeerLink refused = link("etcd1", "etcd3", Result.REFUSED);
        Diagnosis stopped = new BrokenCluster()
                .serving()
                .serving()
                .stopped(2, 10)
                .with(refused, link("etcd3", "etcd3", Result.REFUSED))
                .diagnosis();
        Diagnosis rejected = new BrokenCluster()
                .serving()
                .serving()
                .leaderless(2, 10)
                .with(refused, link("etcd3", "etcd3", Result.CONNECTED))
                .diagnosis();

        assertThat(stopped.causes()).isEmpty();
        assertThat(rejected.causes()).extracting(Cause::kind).contains(Cause.Kind.PEER_UNREACHABLE);
        assertThat(actions(rejected)).containsExactly(Action.REPAIR_NETWORK);
    }

    @Test
    void aMemberThatIsCutOffInBothDirectionsIsOnOneSideOfTheRepair() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .leaderless(2, 10)
                .with(
                        link("etcd3", "etcd1", Result.UNREACHABLE),
                        link("etcd3", "etcd2", Result.UNREACHABLE),
                        link("etcd1", "etcd3", Result.UNREACHABLE),
                        link("etcd2", "etcd3", Result.UNREACHABLE))
                .diagnosis();

        assertThat(found.next()).contains("between etcd1, etcd2 and https://etcd3.test:2380;");
    }

    @Test
    void stalledConnectionsAreWaitedForBeforeAnotherCauseIsSought() {
        PeerLink stalled = link("etcd3", "etcd1", Result.STALLED);
        BrokenCluster hanging = new BrokenCluster().serving().serving().unanswering();
        BrokenCluster cutOff = new BrokenCluster().serving().serving().leaderless(2, 10);

        for (BrokenCluster cluster : List.of(hanging, cutOff)) {
            Diagnosis found = cluster.with(stalled).diagnosis();

            assertThat(facts(found).getFirst()).startsWith("etcd3: its open connections to etcd1 are stalled");
            assertThat(found.steps()).extracting(Advice::action).startsWith(Action.WAIT_FOR_CONNECTIONS);
        }
    }

    @Test
    void stalledConnectionsDoNotDelayARepair() {
        PeerLink stalled = link("etcd2", "etcd1", Result.STALLED);
        Diagnosis stopped = new BrokenCluster()
                .serving()
                .serving()
                .stopped(2, 10)
                .with(stalled)
                .diagnosis();
        Diagnosis blocked = new BrokenCluster()
                .serving()
                .serving()
                .unanswering()
                .with(stalled, link("etcd1", "etcd3", Result.UNREACHABLE))
                .diagnosis();

        assertThat(actions(stopped)).containsExactly(Action.START_MEMBERS);
        assertThat(actions(blocked)).containsExactly(Action.REPAIR_NETWORK);
    }

    @Test
    void whatStopsOtherRepairsComesBeforeThem() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .servingAhead(Duration.ofHours(1))
                .stopped(2, 10)
                .with(link("etcd1", "etcd3", Result.UNREACHABLE))
                .diagnosis();

        assertThat(found.steps())
                .extracting(Advice::action)
                .containsExactly(Action.CORRECT_CLOCK, Action.REPAIR_NETWORK, Action.START_MEMBERS);
    }

    @Test
    void whatThisMachineCannotResolveIsOnlyAGuess() {
        Diagnosis found = new BrokenCluster()
                .leaderless(2, 10)
                .leaderless(2, 10)
                .withoutFile()
                .with(link("", "etcd2", Result.NAME_UNRESOLVED))
                .diagnosis();

        assertThat(found.causes()).extracting(Cause::kind).containsExactly(Cause.Kind.NAME_UNRESOLVED);
        assertThat(facts(found)).isEmpty();
        assertThat(found.unchecked()).extracting(Observation::subject).contains(Observation.Subject.PEER_CONNECTIONS);
    }

    @Test
    void aProbeThatFailedIsListedAsNotChecked() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .with(link("etcd1", "etcd2", Result.UNKNOWN))
                .diagnosis();

        assertThat(found.unchecked())
                .contains(Observation.unknown(Observation.Subject.PEER_CONNECTIONS, "etcd1", "why"));
    }

    @Test
    void membersThatNoClientCanReachAreNotHealthy() {
        ClusterEvidence serving =
                new BrokenCluster().serving().serving().serving().evidence();
        var closed = new PeerNetwork(List.of(), Map.of("etcd2", new Endpoint("http://etcd2.test:2379")));
        Diagnosis found = DiagnosisRules.assess(new ClusterEvidence(
                        serving.subject(),
                        serving.client(),
                        serving.members(),
                        SiteEvidence.withoutHosts(closed),
                        serving.past(),
                        serving.records(),
                        serving.depth()))
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.CLIENT_PORT_CLOSED);
        assertThat(found.next()).contains("firewall on the host of etcd2");
    }

    @Test
    void aSurvivorThatListensOnlyOnLoopbackIsRecoveredLikeAnyOther() {
        BrokenCluster lost = new BrokenCluster().leaderless(2, 10).withoutData().withoutData();
        String usual = DiagnosisRules.assess(lost.evidence()).diagnosis().next();

        lost.withClosedClientUrl("etcd1", "https://127.0.0.1:2379");

        assertThat(DiagnosisRules.assess(lost.evidence()).diagnosis().next())
                .isEqualTo(usual)
                .contains("force-new-cluster");
    }

    @Test
    void aPortIsUnreachableOnlyIfEveryAttemptFromElsewhereShowsIt() {
        PeerLink lost = link("etcd1", "etcd2", Result.UNREACHABLE);

        assertThat(new PeerNetwork(List.of(lost, link("etcd2", "etcd2", Result.CONNECTED))).isClosed("etcd2"))
                .isTrue();
        assertThat(new PeerNetwork(List.of(lost, link("etcd3", "etcd2", Result.UNKNOWN))).isClosed("etcd2"))
                .isFalse();
        assertThat(PeerNetwork.NONE.isClosed("etcd2")).isFalse();
    }

    private static PeerLink link(String from, String to, Result result) {
        return new PeerLink(from, to, new Endpoint("https://" + to + ".test:2380"), result, "why");
    }

    private static List<String> facts(Diagnosis found) {
        return found.causes().stream().filter(Cause::observed).map(Cause::text).toList();
    }

    private static List<Action> actions(Diagnosis found) {
        return found.advice().stream().map(Advice::action).toList();
    }
}
