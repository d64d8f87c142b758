package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostFact.Kind;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.command.DryRunResult;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RunRulesTest {
    private static final HostFact NODE_DOWN =
            SampleFacts.of(Kind.DATA_OUT_OF_REACH, "its node is not ready", "bring it back");
    private static final HostFact PROBE = SampleFacts.of(Kind.PROBE_FAILED, "its probe failed", "correct the probe");

    private static Diagnosis withPods(BrokenCluster cluster, Map<String, List<HostFact>> problems) {
        Map<String, String> discards =
                problems.keySet().stream().collect(Collectors.toMap(name -> name, "discard "::concat));
        cluster.runs = new RunEvidence(new RunReports(problems, discards), Optional.of(MemberFixtures.STATEFUL_SET));
        return cluster.diagnosis();
    }

    @Test
    void aNodeIsBroughtBackBeforeAVolumeIsGivenUp() {
        Diagnosis diagnosis =
                withPods(new BrokenCluster().serving().serving().off(), Map.of("etcd3", List.of(NODE_DOWN)));

        assertThat(diagnosis.reasons()).contains("etcd3: its node is not ready");
        assertThat(diagnosis.advice())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.DISCARD_VOLUME);
        assertThat(diagnosis.advice().getLast().shell()).isEqualTo("discard etcd3");
        assertThat(diagnosis.advice().getLast().conditional()).isTrue();
    }

    @Test
    void temporaryPodsAreCheckedInPlaceOfSshEvenIfAllMembersServe() {
        Diagnosis diagnosis = withPods(new BrokenCluster().serving().serving().servingUnreached(), Map.of());

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.CHECK_TEMPORARY_PODS);
    }

    @Test
    void withoutAQuorumTheSurvivorIsKeptBeforeAnyVolumeIsEmptied() {
        Diagnosis diagnosis = withPods(
                new BrokenCluster().leaderless(2, 10).off().off(),
                Map.of("etcd2", List.of(NODE_DOWN), "etcd3", List.of(NODE_DOWN)));

        assertThat(diagnosis.advice())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.REMOVE_OBSTACLE, Action.FORCE_NEW_CLUSTER);
        assertThat(diagnosis.advice()).extracting(Advice::effect).noneMatch(text -> text.contains("host"));
    }

    @Test
    void aRefusedLoginDoesNotMakeAnOlderSnapshotBetterThanASurvivor() {
        BrokenCluster cluster = new BrokenCluster()
                .withoutData()
                .leaderless(2, 10)
                .withoutData()
                .refusing(new Failure("user name is empty", Hint.NONE, ExitCode.ERROR, Refusal.NOT_LOGGED_IN))
                .saved(new LastSnapshot(Path.of("old.db"), Instant.EPOCH, 1));

        Diagnosis diagnosis = withPods(cluster, Map.of("etcd1", List.of(), "etcd2", List.of(), "etcd3", List.of()));

        assertThat(diagnosis.advice())
                .extracting(Advice::action)
                .containsExactly(Action.FORCE_NEW_CLUSTER, Action.RESTORE);
    }

    @Test
    void nothingIsGivenUpOnlyBecauseNoTemporaryPodCanRun() {
        Diagnosis diagnosis = withPods(
                new BrokenCluster().off().off().off(),
                Map.of("etcd1", List.of(), "etcd2", List.of(), "etcd3", List.of()));

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.CHECK_TEMPORARY_PODS);
    }

    @Test
    void aProbeIsBlamedOnlyIfTheMemberHasDataAndTheOthersHaveAQuorum() {
        Map<String, List<HostFact>> problems = Map.of("etcd3", List.of(PROBE));

        assertThat(withPods(new BrokenCluster().serving().serving().stopped(2, 10), problems)
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.START_MEMBERS);
        assertThat(withPods(new BrokenCluster().serving().serving().withoutData(), problems)
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.REPLACE_MEMBER);
        assertThat(withPods(new BrokenCluster().withoutData().withoutData().stopped(2, 10), problems)
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.FORCE_NEW_CLUSTER);
    }

    @Test
    void aContainerWhoseScriptHangsIsStartedAgain() {
        Diagnosis diagnosis = withPods(
                new BrokenCluster().serving().serving().unanswering(),
                Map.of("etcd3", List.of(SampleFacts.of(Kind.HUNG, "no etcd"))));

        assertThat(diagnosis.steps()).extracting(Advice::action).containsExactly(Action.START_MEMBERS);
    }

    @Test
    void aCheckThatCouldNotBeMadeIsUnknownAndNoCause() {
        Diagnosis diagnosis = withPods(
                new BrokenCluster().serving().serving().stopped(2, 10),
                Map.of("etcd3", List.of(SampleFacts.of(Kind.UNKNOWN, "cannot list events"))));

        assertThat(diagnosis.unchecked())
                .contains(Observation.unknown(Observation.Subject.EXIT_REASON, "etcd3", "cannot list events"));
        assertThat(diagnosis.reasons()).noneMatch(text -> text.contains("events"));
    }

    @Test
    void restartsAMemberThatStillTrustsTheOldCaInsteadOfReadingLogs() {
        BrokenCluster cluster = new BrokenCluster().unanswering().unanswering();
        var outdated = SampleFacts.of(Kind.OUTDATED, "ca.crt was changed", "restart etcd");
        cluster.runs = new RunEvidence(new RunReports(Map.of("etcd1", List.of(outdated)), Map.of()), Optional.empty());

        assertThat(cluster.diagnosis().advice()).extracting(Advice::action).containsExactly(Action.REMOVE_OBSTACLE);

        cluster.expired(new ExpiredCertificate("this machine", "client.crt", Instant.EPOCH));
        assertThat(cluster.diagnosis().advice()).extracting(Advice::action).doesNotContain(Action.REMOVE_OBSTACLE);
    }

    @Test
    void saysThatAMemberRespondsAlthoughItsServiceHasFailed() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .add(
                        Optional.of(MemberFixtures.status(1)),
                        Optional.of(MemberFixtures.host(ServiceStatus.State.DEAD, 1L << 40)),
                        "",
                        Optional.empty());

        assertThat(cluster.diagnosis().reasons())
                .singleElement()
                .asString()
                .startsWith("etcd2: probably another etcd process");
    }

    @Test
    void aCrashLoopGetsNoStartEvenIfOneReasonWasMissed() {
        var dead = Optional.of(MemberFixtures.host(ServiceStatus.State.DEAD, 1L << 40));
        BrokenCluster cluster = new BrokenCluster()
                .add(Optional.empty(), dead, "", Optional.of(MemberFixtures.restarting("panic: nil pointer")))
                .add(Optional.empty(), dead, "", Optional.of(MemberFixtures.restarting("")))
                .unanswering(MemberFixtures.restarting("panic: nil pointer"));
        var change = List.of(HostFact.of("reversible-change", "/etc/etcd.env", "cipher-suites"));
        cluster.runs = new RunEvidence(
                new RunReports(Map.of("etcd1", change, "etcd2", change, "etcd3", change), Map.of()), Optional.empty());
        var evidence = cluster.evidence();
        var tried = evidence.records().with(List.of(), Map.of("cluster up prod --start-only", DryRunResult.CHANGES));

        assertThat(DiagnosisRules.assess(evidence.with(tried)).diagnosis().advice())
                .singleElement()
                .extracting(Advice::text)
                .asString()
                .contains("etcd1, etcd2, etcd3", "cipher-suites");
    }
}
