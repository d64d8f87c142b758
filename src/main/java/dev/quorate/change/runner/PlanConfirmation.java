package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.view.OwnNames;
import dev.quorate.change.view.PlanHash;
import dev.quorate.change.view.PlanView;
import dev.quorate.change.view.ProgressLine;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Shows the operator what an operation would do, and asks for confirmation.
 *
 * @param subject identifies the cluster and the inputs of the operation, for the hash of the plan
 * @param risk returns what the operator must confirm, given the dry run
 * @param stops whether an obstacle prevents the whole operation
 */
record PlanConfirmation(
        PlanDisplay display,
        OwnNames names,
        String subject,
        Function<PlanReport, Risk> risk,
        Predicate<StepOutcome> stops) {

    static PlanConfirmation of(PlanDisplay display, KnownCluster cluster, ClusterOperation operation) {
        return new PlanConfirmation(
                display,
                OwnNames.of(cluster.spec()),
                cluster.document().text() + "\0" + operation.inputs(),
                operation::risk,
                obstacle -> stops(obstacle, cluster, operation));
    }

    /** Every command whose plan must be confirmed takes {@code --approve}. Tests run all commands, so none can lack it. */
    static void requireApprovable(CommandSpec command) {
        if (!command.flags().contains(PlanHash.APPROVE)) {
            throw new IllegalStateException(command.words() + " must declare PlanHash.APPROVE");
        }
    }

    Invocation invocation() {
        return display.invocation();
    }

    /** See {@link PlanDisplay#print}. */
    boolean print(PlanView plan) {
        return display.print(plan, canRun(plan.report()));
    }

    /** Whether the plan must be inspected before it runs: {@code --yes} does not override {@code --approve}. */
    boolean isNeeded() {
        return !invocation().assumeYes() || invocation().given(PlanHash.APPROVE);
    }

    /** The view of a dry run, with its hash if it can run. */
    PlanView view(PlanReport found) {
        return steps(found).with(hash(found));
    }

    /** Like {@link #view}, with the statement that the confirmation would make, if data is at stake. */
    PlanView viewWithLoss(PlanReport found) {
        return canRun(found) && risk.apply(found) instanceof Risk.Loss loss
                ? view(found).losing(loss.consequence())
                : view(found);
    }

    private PlanView steps(PlanReport found) {
        if (invocation().full()) {
            return new PlanView(found, OwnNames.NONE, PlanDetail.FULL);
        }
        return new PlanView(found, names, PlanDetail.NORMAL.orDebug(invocation().debug()));
    }

    /** @param endsRecord whether the operation has an effect even if none of its steps changes anything */
    DryRunResult result(PlanReport found, boolean endsRecord) {
        return new DryRunResult(
                found.wouldChange() || endsRecord,
                found.obstacles().outcomes().stream()
                        .map(each -> new DryRunResult.Obstacle(
                                stops.test(each) ? "" : each.step().target(), each.refused(), each.described()))
                        .toList());
    }

    /** Empty if the plan cannot run. */
    Optional<PlanHash> hash(PlanReport found) {
        return canRun(found) ? Optional.of(PlanHash.of(subject, found, risk.apply(found))) : Optional.empty();
    }

    /**
     * Returns the dry run that the operator has confirmed, or approved by its hash.
     *
     * @throws OperatorException if the operator does not agree, or an obstacle prevents the operation
     */
    PlanReport on(Supplier<PlanReport> dryRun, ProgressLine progress) {

        return invocation()
                .get(PlanHash.APPROVE)
                .map(approved -> by(approved, view(dryRun.get())))
                .orElseGet(() -> byAsking(dryRun, progress));
    }

    /**
     * Repeats the dry run and the question until nothing is found that was not shown before: a host may change while
     * the operator is reading.
     */
    private PlanReport byAsking(Supplier<PlanReport> dryRun, ProgressLine progress) {
        PlanReport shown = PlanReport.NOTHING;
        PlanReport found = dryRun.get();
        if (found.settled()) {
            display.announce();
        }
        while (!found.settled() && !found.isPartOf(shown)) {
            if (shown.open()) {
                invocation().note("The plan has changed since it was shown. This is the new plan:");
            }
            PlanView steps = steps(found);
            if (!canRun(found)) {
                display.showObstacles(steps);
                found.requireClearAsShown();
            }
            display.confirm(steps, risk.apply(found));
            progress.follows(found);
            shown = found;
            found = dryRun.get();
        }
        return found;
    }

    /**
     * Takes {@code approved} in place of an answer. It is not compared if there is nothing to do, so that a script can run twice.
     *
     * @param plan with its hash, if it can run
     * @throws OperatorException if it is another plan, or an obstacle prevents the operation
     */
    private PlanReport by(PlanHash approved, PlanView plan) {
        display.announce();
        if (plan.report().settled() || plan.hash().equals(Optional.of(approved))) {
            return plan.report();
        }
        invocation().preview(plan);
        requireWay(plan.report());
        throw new OperatorException(new Failure(
                "the plan above differs from the approved plan (" + approved.text() + "), so it was not run",
                "review the plan, then pass its hash to --approve; if the command has several plans, the"
                        + " earlier plans have already run",
                ExitCode.INVALID_INPUT,
                Refusal.NOT_CONFIRMED));
    }

    /** Whether there is something to do, and no obstacle prevents it. */
    private boolean canRun(PlanReport found) {
        return found.open() && found.obstacles().outcomes().stream().noneMatch(stops);
    }

    private void requireWay(PlanReport found) {
        if (!canRun(found)) {
            found.requireClearAsShown();
        }
    }

    /**
     * An obstacle on a member's host stops the operation only if it needs that member. Any other obstacle stops it if a
     * step is refused, or if the operation needs every member.
     */
    private static boolean stops(StepOutcome obstacle, KnownCluster cluster, ClusterOperation operation) {
        if (obstacle.refused() && obstacle.step() instanceof CheckStep check && check.stopsPlan()) {
            return true;
        }
        String target = obstacle.step().target();
        return cluster.spec()
                .member(target)
                .map(member -> operation.needs(member, cluster))
                .orElse(obstacle.refused()
                        || cluster.spec().members().stream().allMatch(member -> operation.needs(member, cluster)));
    }
}
