package dev.quorate.change.program;

import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/**
 * Puts a new program next to the one it is to replace, unless it has already replaced it.
 *
 * @param installed installs the program in its final place
 * @param wrapped puts the program next to that place
 */
public record PrepareProgram(Step installed, Step wrapped) implements ForwardingStep {

    static final String TITLE = "prepare binaries";

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, wrapped().target());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = installed.inspect();
        return state instanceof StepState.Done || state instanceof StepState.Blocked ? state : wrapped.inspect();
    }
}
