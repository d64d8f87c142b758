package dev.quorate.kernel.plan;

/** Is passed before each step that has something to do. Ends the plan there by throwing. */
@FunctionalInterface
public interface StepGate {
    StepGate OPEN = _ -> {};

    /** Called from several threads in a parallel stage. */
    void before(Step step) throws InterruptedException;

    /** Is passed again right before a step stops a member, for what can have ended since the step began. */
    default void confirm() throws InterruptedException {}

    /** {@link #confirm} of the gate that the running step has passed. */
    static void confirmCurrent() throws InterruptedException {
        StepRun.GATE.orElse(OPEN).confirm();
    }

    /** A gate that steps pass if they pass this one and then {@code next}. */
    default StepGate then(StepGate next) {
        StepGate first = this;
        return new StepGate() {
            @Override
            public void before(Step step) throws InterruptedException {
                first.before(step);
                next.before(step);
            }

            @Override
            public void confirm() throws InterruptedException {
                first.confirm();
                next.confirm();
            }
        };
    }
}
