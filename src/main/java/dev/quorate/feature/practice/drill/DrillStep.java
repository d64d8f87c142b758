package dev.quorate.feature.practice.drill;

import dev.quorate.base.time.Polling;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A step that causes or undoes a part of a disaster.
 *
 * @param change what the plan shows
 */
record DrillStep(String title, String target, String change, Polling.Condition needed, Action action)
        implements GuardedStep {

    @Override
    public StepLabel label() {
        return new StepLabel(title, target);
    }

    @FunctionalInterface
    interface Action {
        void run() throws InterruptedException;
    }

    /** A step that is needed until it has run. An interrupted disaster is never continued, only undone. */
    static DrillStep once(String title, String target, String change, Action action) {
        AtomicBoolean needed = new AtomicBoolean(true);
        return new DrillStep(title, target, change, needed::get, () -> {
            action.run();
            needed.set(false);
        });
    }

    /** Runs {@code step} as a part of another one, unless it is done. */
    static void run(Step step) throws InterruptedException {
        StepState state = step.inspect();
        if (state instanceof StepState.Blocked blocked) {
            throw blocked.failure();
        }
        if (!(state instanceof StepState.Done)) {
            step.apply();
        }
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return needed.holds() ? StepState.needed(change) : StepState.done();
    }

    @Override
    public void apply() throws InterruptedException {
        action.run();
    }
}
