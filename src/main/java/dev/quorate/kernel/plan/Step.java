package dev.quorate.kernel.plan;

import java.util.List;
import java.util.Optional;

/**
 * One idempotent change to one target. The step inspects the target first and changes only what is needed.
 *
 * <p>A step that fails throws {@link dev.quorate.base.failure.OperatorException}. The runner adds the stage and the target
 * to its message.
 */
public interface Step {

    /** What the step does, and to which target. */
    StepLabel label();

    /** The title of the {@link #label}. Do not override it: a {@link ForwardingStep} forwards only the label. */
    default String title() {
        return label().title();
    }

    /** The target of the {@link #label}. Do not override it either. */
    default String target() {
        return label().target();
    }

    /** The step that does the work: this one, unless it is a {@link ForwardingStep}. Code decides by its class, never by a title. */
    default Step unwrapped() {
        return this;
    }

    /** Inspects the target. Must never change anything. */
    StepState inspect() throws InterruptedException;

    /** Changes the target. Called only after {@link #inspect} returned {@link StepState.Needed}. */
    void apply() throws InterruptedException;

    /** The step that takes {@link #apply} back if the plan fails now. It does not run after Ctrl-C. */
    default Optional<Step> reversal() {
        return Optional.empty();
    }

    /** What is missing, if the state is still {@link StepState.UnknownUntil} although the earlier steps have run. */
    default Optional<StepState.Blocked> missingInput() throws InterruptedException {
        return Optional.empty();
    }

    /** Whether {@code apply} changes anything. False for a step that only waits. */
    default boolean changes() {
        return true;
    }

    /** How far a long {@link #apply} has come: {@code 40 MB of 100 MB}. Called from another thread; must not block. */
    default Optional<String> progress() {
        return Optional.empty();
    }

    /** Notes for the operator after the change, such as where existing data was moved. */
    default List<String> notes() {
        return List.of();
    }

    /** Those of its notes and warnings that a terminal omits, because they repeat the plan or need no action. Never a loss. */
    default List<String> details() {
        return List.of();
    }

    /** Whether the last inspection found a secret that others can read. */
    default boolean exposesSecrets() {
        return false;
    }

    /**
     * The position among the steps of a stage that run one by one: lower values first, equal values in the order of the
     * plan. Called when the stage begins.
     */
    default int turn() throws InterruptedException {
        return 0;
    }

    /** Whether a rolling change that was paused or aborted stops before this step. */
    default boolean isPausePoint() {
        return false;
    }

    /** Whether its member has the whole change afterwards. */
    default boolean completesMember() {
        return isPausePoint();
    }
}
