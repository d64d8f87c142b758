package dev.quorate.feature.practice.drill;

import dev.quorate.base.time.Polling;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/**
 * Checks something that a drill needs.
 *
 * @param reason what is wrong if it is not {@code met}
 */
record CheckRequirement(String target, Polling.Condition met, String reason, String remedy) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check requirements", target);
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return met.holds() ? StepState.done() : StepState.blocked(reason, remedy);
    }
}
