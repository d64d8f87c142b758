package dev.quorate.base.failure;

/** Exit codes of the program, based on those of etcdctl ({@code pkg/cobrautl/error.go}). */
public enum ExitCode {
    OK(0),
    ERROR(1),
    BAD_CONNECTION(2),
    INVALID_INPUT(3),
    BAD_FEATURE(4),
    /** An {@link Interruption}, a declined confirmation, or a watch that the server canceled. */
    INTERRUPTED(5),
    IO(6),
    /** The requested item does not exist, and the command line makes that a failure: {@code get --fail-missing}. */
    MISSING(7),
    BAD_ARGUMENTS(128);

    private final int status;

    ExitCode(int status) {
        this.status = status;
    }

    /** The number a shell sees. */
    public int status() {
        return status;
    }
}
