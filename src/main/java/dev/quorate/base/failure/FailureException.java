package dev.quorate.base.failure;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries a {@link Failure} to the one place that reports it. The cause is shown only with {@code --debug}.
 *
 * <p>Code that handles an error catches {@link OperatorException}, which lets an {@link Interruption} pass. Catch this type
 * only to do something that is also necessary after Ctrl-C, such as cleaning up or adding a hint.
 */
public abstract sealed class FailureException extends RuntimeException permits Interruption, OperatorException {

    private final transient Failure failure;

    FailureException(Failure failure, @Nullable Throwable cause) {
        super(failure.what(), cause);
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }

    /** The exit status of the program. */
    public int exitStatus() {
        return failure.exitCode().status();
    }

    /** Whether the operator pressed Ctrl-C or declined a confirmation. */
    public boolean stoppedByOperator() {
        return failure.exitCode() == ExitCode.INTERRUPTED;
    }

    /** Whether the operator declined a confirmation, here or in the step whose failure this one describes. */
    public boolean declined() {
        return stoppedByOperator()
                && (failure.refusal() == Refusal.NOT_CONFIRMED
                        || (getCause() instanceof FailureException cause && cause.declined()));
    }

    /** An exception of the same type with another description. This exception becomes its cause. */
    public abstract FailureException describedAs(Failure description);

    /** The same failure with another hint; this exception if the hint stays the same. */
    public FailureException withHint(UnaryOperator<Hint> changed) {
        Hint hint = changed.apply(failure.next());
        return hint.equals(failure.next()) ? this : describedAs(failure.withHint(hint));
    }

    /** The same failure, with the {@code place} where it happened in front of the message: {@code deploy.q:3}. */
    public FailureException at(String place) {
        return describedAs(failureAt(place));
    }

    /** No report has said where a script stopped. */
    Failure failureAt(String place) {
        Failure placed = failure.withWhat(place + ": " + failure.what());
        return failure.refusal() == Refusal.DIAGNOSED ? placed.withRefusal(Refusal.NONE) : placed;
    }
}
