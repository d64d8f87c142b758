package dev.quorate.kernel.plan;

import dev.quorate.base.failure.Hint;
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

    /** A step may be unable to inspect its target until the steps before it have run, so a failure is no refusal. */
    @Override
    public StepState inspect() throws InterruptedException {
        StepReads.survey(later);
        for (Step step : steps()) {
            if (stateOf(step).orElse(null) instanceof StepState.Blocked(String reason, Hint remedy)) {
                return StepState.blocked(step.target().equals(target) ? reason : step.target() + ": " + reason, remedy);
            }
        }
        return StepState.done();
    }

    /** Whether the state of every step is known now, and none is refused. */
    public boolean areCertain() throws InterruptedException {
        StepReads.survey(later);
        for (Step step : steps()) {
            if (stateOf(step)
                    .filter(state -> state instanceof StepState.Done || state instanceof StepState.Needed)
                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private List<Step> steps() {
        return later.stream().<Step>flatMap(stage -> stage.steps().stream()).toList();
    }

    /** Empty if the inspection fails. */
    private static Optional<StepState> stateOf(Step step) throws InterruptedException {
        try {
            return Optional.of(StepReads.inspect(step));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
