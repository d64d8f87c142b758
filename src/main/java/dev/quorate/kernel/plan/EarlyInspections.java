package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Inspects the steps of {@link Stage#independent} stages at the same time, so that they share their round trips. A result takes the
 * place of the step's first inspection only if nothing was changed since.
 */
final class EarlyInspections {
    private static final ParallelWork STEPS = new ParallelWork(64);

    private final IdentityHashMap<Step, StepState> states = new IdentityHashMap<>();

    /** Steps that were not done, or that failed. They will need an inspection after the changes before them. */
    private final Set<Step> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Inspects those steps of the independent ones of {@code stages} that have no result yet. */
    void inspect(List<Stage> stages) throws InterruptedException {
        List<Step> steps = stages.stream()
                .filter(Stage::independent)
                .<Step>flatMap(stage -> stage.steps().stream())
                .filter(step -> !states.containsKey(step) && !open.contains(step))
                .toList();
        List<Optional<StepState>> found = STEPS.all(steps, EarlyInspections::stateOf);
        for (int index = 0; index < steps.size(); index++) {
            Step step = steps.get(index);
            found.get(index).ifPresent(state -> states.put(step, state));
            if (!(states.get(step) instanceof StepState.Done)) {
                open.add(step);
            }
        }
    }

    /** Empty if the inspection fails. That is reported when the step has its turn and fails again. */
    static Optional<StepState> stateOf(Step step) throws InterruptedException {
        try {
            return Optional.of(step.inspect());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** The result for {@code step}, only once. */
    Optional<StepState> take(Step step) {
        return Optional.ofNullable(states.remove(step));
    }

    /** Belongs after every change. */
    void discard() {
        states.clear();
    }
}
