package dev.quorate.kernel.plan;

/** Is passed before each step that has something to do. Ends the plan there by throwing. */
@FunctionalInterface
public interface StepGate {
    StepGate OPEN = _ -> {};

    /** Called from several threads in a parallel stage. */
    void before(Step step) throws InterruptedException;
}
