package dev.quorate.kernel.plan;

import dev.quorate.base.failure.OperatorException;
import java.util.List;
import java.util.Optional;

/**
 * Inspects later steps in advance, and refuses if one of them is refused. A plan that is run without a dry run would
 * otherwise find that out halfway.
 */
public record CheckPreconditions(String target, List<Stage> later) implements CheckStep {

    public CheckPreconditions {
        later = List.copyOf(later);
    }

    /** Left out if there is nothing to check. */
    public static Stage of(String target, List<Stage> later) {
        return Stage.of(new CheckPreconditions(target, later))
                .onlyIf(later.stream().anyMatch(stage -> !stage.steps().isEmpty()));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check preconditions", target);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        EarlyInspections early = new EarlyInspections();
        early.inspect(later);
        for (Stage stage : later) {
            for (Step step : stage.steps()) {
                Optional<StepState> known = early.take(step);
                if ((known.isPresent() ? known.get() : stateOf(step))
                        instanceof StepState.Blocked(String reason, String remedy)) {
                    return StepState.blocked(
                            step.target().equals(target) ? reason : step.target() + ": " + reason, remedy);
                }
            }
        }
        return StepState.done();
    }

    /** A step may be unable to inspect its target until the steps before it have run. */
    private static StepState stateOf(Step step) throws InterruptedException {
        try {
            return step.inspect();
        } catch (OperatorException e) {
            return StepState.unknownUntil(step.title());
        }
    }
}
