package dev.quorate.kernel.plan;

/** A step that only inspects: it is done, blocks the plan or waits for an earlier step, and never has anything to apply. */
public interface CheckStep extends Step {

    /** Whether its refusal stops the whole plan, even if the operation can go on without its target. */
    default boolean stopsPlan() {
        return false;
    }

    @Override
    default void apply() {
        throw new IllegalStateException("a check has nothing to apply");
    }
}
