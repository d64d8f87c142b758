package dev.quorate.base.failure;

import org.jspecify.annotations.Nullable;

/** Carries a {@link Failure} to the one place that reports it. The cause is shown only with {@code --debug}. */
public final class OperatorException extends RuntimeException {

    private final transient Failure failure;
    private final @Nullable Integer passedOnStatus;

    public OperatorException(Failure failure) {
        this(failure, null);
    }

    public OperatorException(Failure failure, @Nullable Throwable cause) {
        this(failure, cause, null);
    }

    private OperatorException(Failure failure, @Nullable Throwable cause, @Nullable Integer passedOnStatus) {
        super(failure.what(), cause);
        this.failure = failure;
        this.passedOnStatus = passedOnStatus;
    }

    public static OperatorException of(ExitCode exitCode, String what) {
        return new OperatorException(Failure.of(exitCode, what));
    }

    public static OperatorException of(ExitCode exitCode, String what, String hint) {
        return new OperatorException(new Failure(what, hint, exitCode));
    }

    /** A command run for the operator ended with {@code status}; the program exits with the same status. */
    public static OperatorException passingOn(int status, String what) {
        return new OperatorException(Failure.of(ExitCode.ERROR, what), null, status);
    }

    /** The same failure, with the {@code place} where it happened in front of the message: {@code deploy.q:3}. */
    public OperatorException at(String place) {
        Failure located =
                new Failure(place + ": " + failure.what(), failure.hint(), failure.exitCode(), failure.refusal());
        return new OperatorException(located, this, passedOnStatus);
    }

    public Failure failure() {
        return failure;
    }

    /**
     * The exit status of the program: that of a command run for the operator, if it is passed on, or else that of the failure.
     */
    public int exitStatus() {
        if (passedOnStatus != null) {
            return passedOnStatus;
        }
        return failure.exitCode().status();
    }
}
