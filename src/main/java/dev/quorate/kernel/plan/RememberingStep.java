package dev.quorate.kernel.plan;

/** A step that remembers its last state, for later steps that depend on it. */
public final class RememberingStep implements ForwardingStep {

    private final Step step;
    private volatile StepState last;

    public RememberingStep(Step step) {
        this.step = step;
        this.last = StepState.uninspected(step);
    }

    /** The result of the last inspection; unknown before the first one. */
    public StepState last() {
        return last;
    }

    @Override
    public Step wrapped() {
        return step;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        last = step.inspect();
        return last;
    }
}
