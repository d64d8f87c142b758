package dev.quorate.change.runner;

import dev.quorate.cluster.home.ClusterDraft;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives from a dry run what advice must mention, unless it is about those members anyway. */
final class SideEffects {

    private SideEffects() {}

    /** @param ended the other operations that the command would complete or undo */
    static List<DryRunResult.SideEffect> of(PlanReport found, List<UnfinishedOperation> ended) {
        return Stream.concat(
                        found.outcomes().stream()
                                .filter(outcome -> outcome.step().isPausePoint() && isDue(outcome))
                                .map(outcome -> new DryRunResult.SideEffect(
                                        StepDescription.of(outcome.step().title())
                                                .action(),
                                        outcome.step().target())),
                        ended.stream()
                                .map(operation -> new DryRunResult.SideEffect(
                                        "end " + operation.name() + ", which has not finished", "")))
                .toList();
    }

    /** The edits of the cluster file that an operation on {@code cluster} applies. */
    static Optional<DryRunResult.SideEffect> ofDraft(KnownCluster cluster) {
        return Optional.of(cluster.draft().taken())
                .filter(edits -> !edits.isEmpty())
                .map(edits -> new DryRunResult.SideEffect("apply your edits of " + ClusterDraft.listed(edits), ""));
    }

    /** A step whose state is unknown counts if there is a reason for it already. */
    private static boolean isDue(StepOutcome outcome) {
        return switch (outcome.before()) {
            case StepState.Needed _ -> true;
            case StepState.UnknownUntil later ->
                !later.why().isEmpty() || !later.changes().isEmpty();
            case StepState.Done _, StepState.Blocked _ -> false;
        };
    }
}
