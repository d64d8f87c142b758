package dev.quorate.kernel.plan;

import java.util.List;
import java.util.Optional;

/** A step that wraps another one, and behaves like it in all that it does not override. */
public interface ForwardingStep extends Step {

    Step wrapped();

    @Override
    default Step unwrapped() {
        return wrapped().unwrapped();
    }

    @Override
    default StepLabel label() {
        return wrapped().label();
    }

    @Override
    default StepState inspect() throws InterruptedException {
        return wrapped().inspect();
    }

    @Override
    default void apply() throws InterruptedException {
        wrapped().apply();
    }

    @Override
    default Optional<Step> reversal() {
        return wrapped().reversal();
    }

    @Override
    default boolean changes() {
        return wrapped().changes();
    }

    @Override
    default Optional<String> progress() {
        return wrapped().progress();
    }

    @Override
    default List<String> notes() {
        return wrapped().notes();
    }

    @Override
    default List<String> details() {
        return wrapped().details();
    }

    @Override
    default boolean exposesSecrets() {
        return wrapped().exposesSecrets();
    }

    @Override
    default int turn() throws InterruptedException {
        return wrapped().turn();
    }

    @Override
    default boolean isPausePoint() {
        return wrapped().isPausePoint();
    }

    @Override
    default boolean completesMember() {
        return wrapped().completesMember();
    }

    @Override
    default Optional<StepState.Blocked> missingInput() throws InterruptedException {
        return wrapped().missingInput();
    }
}
