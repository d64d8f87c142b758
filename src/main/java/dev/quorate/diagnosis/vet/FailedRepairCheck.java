package dev.quorate.diagnosis.vet;

import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.util.List;
import java.util.Optional;

/**
 * A command that has just failed is not the first step again, while the members are as it left them. An alternative that can lose
 * data never moves up, because the failure may have a passing cause.
 *
 * @param causes gets the failure
 */
record FailedRepairCheck(Planner planner, List<Cause> causes) {

    RepairOptions of(RepairOptions options) {
        for (Advice step : options.steps()) {
            Optional<FailedRepair> failure = evidence().records().failures().stream()
                    .filter(failed -> !step.isManual() && failed.matches(step.command()) && counts(failed, step))
                    .findFirst();
            if (failure.isPresent()) {
                causes.add(Cause.fact(Cause.Kind.REPAIR_FAILED, text(step, failure.get())));
                Option first = options.all().getFirst();
                return step.equals(first.first())
                        ? planner.repairs().ordered(after(failure.get(), first).or(options.alternatives()))
                        : options;
            }
        }
        return options;
    }

    /** For an option whose first command has just failed. */
    private RepairOptions after(FailedRepair failed, Option option) {
        Advice step = option.first();
        if (failed.outcome() != FailedRepair.Outcome.FAILED && step.action() == Action.RECOVER_SPACE) {
            return RepairOptions.of(option.rest())
                    .precededBy(List.of(planner.substitutes().withoutEffect(step)));
        }
        RepairOptions again =
                RepairOptions.of(option.rest()).precededBy(List.of(step.onlyIf(Precondition.Kind.CAUSE_FIXED)));
        RepairOptions rebuild = step.action() == Action.START_MEMBERS && failed.etcdExited()
                ? planner.substitutes().rebuilds(failed.error())
                : RepairOptions.NONE;
        return rebuild.all().isEmpty()
                ? again.precededBy(List.of(planner.substitutes().beforeRetry(failed.remedy())))
                : rebuild.or(again);
    }

    private ClusterEvidence evidence() {
        return planner.repairs().evidence();
    }

    /** A dry run shows the present state, so it counts more than a refusal that is on record. */
    private boolean counts(FailedRepair failed, Advice step) {
        if (DryRunCheck.isWithdrawn(evidence(), step)
                || (failed.failedInChecks() && DryRunCheck.isClear(evidence(), step))) {
            return false;
        }
        ClusterCondition condition = planner.problems().condition();
        return switch (failed.outcome()) {
            // Without an error of its plan, a recovery was interrupted, and only its own command continues it.
            case FAILED -> failed.error().isPresent() || condition != ClusterCondition.RECOVERING;
            case NO_EFFECT -> true;
            // A second run frees nothing more, unless there is a new alarm to clear.
            case COMPLETED -> step.action() == Action.RECOVER_SPACE && condition != ClusterCondition.NO_SPACE;
        };
    }

    private String text(Advice step, FailedRepair failed) {
        String age = DurationText.rough(failed.age(evidence().records().now()));
        return failed.outcome() == FailedRepair.Outcome.FAILED
                ? "'%s' failed %s ago%s"
                        .formatted(
                                step.command(),
                                age,
                                failed.error().map(what -> ": " + what).orElse(""))
                : "'%s' was run %s ago, and the problem is still there".formatted(step.command(), age);
    }
}
