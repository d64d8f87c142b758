package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Takes back what the steps of a failed plan have done, as far as they have a {@link Step#reversal}. The last stage comes first. */
final class Reversal implements PlanListener {

    private final Deque<List<Step>> applied = new ArrayDeque<>();

    @Override
    public void stageStarted(Stage stage) {
        applied.push(new ArrayList<>());
    }

    /** A step that fails may have had its effect. */
    @Override
    public void stepApplying(Step step) {
        applied.element().add(step);
    }

    /** Returns {@code failure}, with what was taken back and what could not be. */
    FailureException after(FailureException failure, ParallelWork parallel, ParallelWork.Work<Step, StepOutcome> run) {
        List<String> lines = new ArrayList<>();
        try {
            for (List<Step> stage : applied) {
                List<Step> steps =
                        stage.stream().flatMap(step -> step.reversal().stream()).toList();
                if (!steps.isEmpty()) {
                    lines.addAll(describe(parallel.all(steps, run)));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (lines.isEmpty()) {
            return failure;
        }
        Failure found = failure.failure();
        return failure.describedAs(found.withHint(found.next().plus("\n", Hint.diagnose(String.join("\n", lines)))));
    }

    private static List<String> describe(List<StepOutcome> outcomes) {
        List<String> lines = new ArrayList<>();
        List<Step> done = new ArrayList<>();
        for (StepOutcome outcome : outcomes) {
            if (outcome.failure().isPresent()) {
                lines.add("This could not be done after the failure: %s (%s)."
                        .formatted(
                                PlanDetail.FULL.describe(List.of(outcome.step())),
                                outcome.failure().get().failure().what()));
            } else if (outcome.before() instanceof StepState.Needed) {
                done.add(outcome.step());
            }
        }
        if (!done.isEmpty()) {
            lines.addFirst("This was done after the failure: %s.".formatted(PlanDetail.FULL.describe(done)));
        }
        return lines;
    }
}
