package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRunResult.Obstacle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DryRunRulesTest {

    static final Failure NO_CA =
            new Failure("the CA is missing", Hint.fix("import it").thenRepeat(), ExitCode.ERROR);

    private final BrokenCluster stopped =
            new BrokenCluster().serving().serving().stopped(2, 9);

    @Test
    void aRefusedCommandGivesWayToItsRemedy() {
        Diagnosis found = tried(stopped, Map.of("cluster up prod --start-only", DryRunResult.refused(NO_CA)));

        assertThat(found.reasons()).contains("'cluster up prod --start-only' cannot run now: the CA is missing");
        assertThat(found.advice())
                .extracting(Advice::instruction)
                .containsExactly("before 'cluster up prod --start-only' can run: import it; then run recover again");
    }

    @Test
    void aCommandThatChangesNothingIsNotRecommended() {
        Diagnosis found = tried(stopped, Map.of("cluster up prod --start-only", DryRunResult.NO_CHANGE));

        assertThat(found.reasons()).contains("'cluster up prod --start-only' would change nothing");
        assertThat(found.advice()).extracting(Advice::action).containsExactly(Action.FIND_CAUSE);
    }

    @Test
    void aStartIsStillRecommendedIfTheDryRunMetAnAutomaticRestart() {
        MemberFindings failing = MemberFixtures.restarting("");

        Diagnosis found = tried(
                new BrokenCluster().serving().serving().stopped(failing),
                Map.of("cluster up prod --start-only", DryRunResult.NO_CHANGE));

        assertThat(found.next()).isEqualTo("cluster up prod --start-only");
    }

    @Test
    void mayBeOutdatedOnlyIfANeedlessRepairWasWithdrawn() {
        Map<String, DryRunResult> needless = Map.of("cluster up prod --start-only", DryRunResult.NO_CHANGE);
        BrokenCluster restarting = new BrokenCluster().serving().serving().stopped(MemberFixtures.restarting(""));

        assertThat(assess(stopped, needless).mayBeOutdated()).isTrue();
        assertThat(assess(restarting, needless).mayBeOutdated()).isFalse();
        assertThat(assess(stopped, Map.of("cluster up prod --start-only", DryRunResult.refused(NO_CA)))
                        .mayBeOutdated())
                .isFalse();
    }

    @Test
    void theRemovalThatPreparesAMoveIsTriedToo() {
        Assessment found =
                assess(new BrokenCluster().serving().serving().serving().off().off(), Map.of());

        assertThat(found.diagnosis().advice()).extracting(Advice::action).contains(Action.REMOVE_MEMBER);
        assertThat(found.untriedCommands()).containsExactly("member remove etcd5 --context prod");
    }

    @Test
    void anObstacleCountsOnlyIfItLeavesNoMemberToRepair() {
        assertThat(tried(stopped, skipping("etcd1")).next()).isEqualTo("cluster up prod --start-only");
        assertThat(tried(stopped, skipping("etcd3")).next()).contains("import it");
    }

    @Test
    void aDryRunThatCouldNotLookLeavesTheAdviceAndSaysSo() {
        Diagnosis found = tried(
                stopped,
                Map.of("cluster up prod --start-only", DryRunResult.unknown(Failure.of(ExitCode.ERROR, "timeout"))));

        assertThat(found.next()).isEqualTo("cluster up prod --start-only");
        assertThat(Observation.notChecked(found.unchecked()))
                .anyMatch(text -> text.contains("'cluster up prod --start-only' is incomplete: timeout"));
    }

    @Test
    void theNextStepIsTriedIfTheFirstHasNothingToDo() {
        BrokenCluster two = new BrokenCluster().stopped(2, 9).stopped(2, 9).withoutData();

        assertThat(assess(
                                two,
                                Map.of(
                                        "cluster up prod --start-only --member etcd1 --member etcd2",
                                        DryRunResult.NO_CHANGE))
                        .untriedCommands())
                .containsExactly("member replace etcd3 prod");
    }

    @Test
    void adviceSaysWhatItsPlanDoesToOtherMembers() {
        List<DryRunResult.SideEffect> effects = Stream.of("etcd1", "etcd2", "etcd3")
                .map(member -> new DryRunResult.SideEffect("restart {}", member))
                .toList();

        Diagnosis found =
                tried(stopped, Map.of("cluster up prod --start-only", new DryRunResult(true, List.of()).with(effects)));

        assertThat(found.advice().getFirst().effect()).endsWith("; it will also restart etcd1 and etcd2");
    }

    @Test
    void aReasonThatStopsSeveralCommandsIsGivenOnce() {
        BrokenCluster cluster =
                new BrokenCluster().serving().serving().serving().withoutData().withoutData();
        Map<String, DryRunResult> results = cluster.assessment().commands().stream()
                .collect(Collectors.toMap(
                        command -> command, _ -> DryRunResult.refused(Failure.of(ExitCode.ERROR, "forked"))));

        assertThat(results).hasSizeGreaterThan(1);
        assertThat(tried(cluster, results).reasons())
                .filteredOn(reason -> reason.contains("forked"))
                .hasSize(1);
    }

    @Test
    void anOfferForAHealthyClusterSaysWhatElseItDoes() throws InterruptedException {
        var recovery = new UnfinishedRecovery(
                "recover restore /a.db",
                Duration.ZERO,
                RecoveryPhase.PREPARING,
                List.of(),
                Optional.empty(),
                true,
                Optional.empty(),
                Set.of());
        Assessment healthy = new BrokenCluster()
                .serving()
                .serving()
                .serving()
                .during(recovery)
                .assessment();
        DryRunResult result =
                DryRunResult.refused(NO_CA).with(List.of(new DryRunResult.SideEffect("apply your edits", "")));

        Diagnosis found = healthy.withSideEffects(
                        Map.of(healthy.commandsWithUnknownEffects().getFirst(), result))
                .diagnosis();

        assertThat(found.healthy()).isTrue();
        assertThat(found.concernsClients()).isFalse();
        assertThat(found.advice().getFirst().effect()).contains("it will also apply your edits");
    }

    private static Map<String, DryRunResult> skipping(String member) {
        return Map.of(
                "cluster up prod --start-only", new DryRunResult(true, List.of(new Obstacle(member, true, NO_CA))));
    }

    private static Diagnosis tried(BrokenCluster cluster, Map<String, DryRunResult> results) {
        return assess(cluster, results).diagnosis();
    }

    private static Assessment assess(BrokenCluster cluster, Map<String, DryRunResult> results) {
        ClusterEvidence evidence = cluster.evidence();
        return DiagnosisRules.assess(evidence.with(evidence.records().with(List.of(), results)));
    }
}
