package dev.quorate.kernel.plan;

import java.util.List;

/** A step that remembers its last state, for later steps that depend on it. */
public final class RememberingStep implements Step {

    private final Step step;
    private volatile StepState last;

    public RememberingStep(Step step) {
        this.step = step;
        this.last = StepState.unknownUntil(step.title());
    }

    /** The result of the last inspection; unknown before the first one. */
    public StepState last() {
        return last;
    }

    @Override
    public String title() {
        return step.title();
    }

    @Override
    public String target() {
        return step.target();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        last = step.inspect();
        return last;
    }

    @Override
    public void apply() throws InterruptedException {
        step.apply();
    }

    @Override
    public boolean changes() {
        return step.changes();
    }

    @Override
    public List<String> notes() {
        return step.notes();
    }

    @Override
    public boolean exposesSecrets() {
        return step.exposesSecrets();
    }

    @Override
    public int turn() throws InterruptedException {
        return step.turn();
    }
}
