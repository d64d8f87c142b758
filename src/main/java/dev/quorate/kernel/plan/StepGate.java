package dev.quorate.kernel.plan;

/** Is passed before each step that has something to do. Ends the plan there by throwing. */
@FunctionalInterface
public interface StepGate {
    StepGate OPEN = _ -> {};

    /** Called from several threads in a parallel stage. */
    void before(Step step) throws InterruptedException;

    /** A gate that steps pass if they pass this one and then {@code next}. */
    default StepGate then(StepGate next) {
        return step -> {
            before(step);
            next.before(step);
        };
    }
}
