package dev.quorate.operation;

import dev.quorate.command.Invocation;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.guard.Confirmation;
import dev.quorate.guard.Risk;
import dev.quorate.plan.PlanReport;
import dev.quorate.plan.StepOutcome;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Shows the operator what an operation would do, and asks for confirmation.
 *
 * @param risk returns what the operator must confirm, given the dry run
 * @param stops whether an obstacle prevents the whole operation
 */
record Agreement(Invocation line, OwnNames names, Function<PlanReport, Risk> risk, Predicate<StepOutcome> stops) {

    static Agreement of(Invocation line, KnownCluster cluster, ClusterOperation operation) {
        return new Agreement(
                line, OwnNames.of(cluster.spec()), operation::risk, obstacle -> stops(obstacle, cluster, operation));
    }

    /**
     * Repeats the dry run and the question until nothing is found that was not shown before: a host may change while
     * the operator is reading.
     *
     * @return the last dry run
     * @throws dev.quorate.failure.OperatorException if the operator does not agree, or an obstacle prevents the
     *     operation
     */
    PlanReport on(Supplier<PlanReport> dryRun) {
        PlanReport shown = PlanReport.NOTHING;
        PlanReport found = dryRun.get();
        while (!found.settled() && !found.isPartOf(shown)) {
            if (shown.open()) {
                line.note("there is more to do than shown before:");
            }
            line.preview(new PlanView(found, names, false));
            requireWay(found);
            new Confirmation(line).of(risk.apply(found));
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
    PlanReport by(PlanHash approved, PlanView plan) {
        if (plan.report().settled() || plan.hash().equals(Optional.of(approved))) {
            return plan.report();
        }
        line.preview(plan);
        requireWay(plan.report());
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the plan shown last is not the approved one (" + approved.text() + "), so it was not run",
                "review it, then approve its hash; if the command has several plans, any before it are done");
    }

    /** Whether there is something to do, and no obstacle prevents it. */
    boolean canRun(PlanReport found) {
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
        String target = obstacle.step().target();
        return cluster.spec()
                .member(target)
                .map(member -> operation.needs(member, cluster))
                .orElse(obstacle.refused()
                        || cluster.spec().members().stream().allMatch(member -> operation.needs(member, cluster)));
    }
}
