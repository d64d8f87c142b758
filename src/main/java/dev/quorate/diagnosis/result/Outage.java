package dev.quorate.diagnosis.result;

import dev.quorate.base.failure.ExitCode;

/** How a condition affects clients, and the exit status of {@code status} for it. Later constants are worse. */
public enum Outage {
    NONE(ExitCode.OK),
    LOST_WRITES(ExitCode.ERROR),
    SLOW_WRITES(ExitCode.ERROR),
    NO_WRITES(ExitCode.ERROR),
    NO_QUORUM(ExitCode.ERROR),
    TWO_CLUSTERS(ExitCode.ERROR),
    NO_ANSWER(ExitCode.BAD_CONNECTION);

    private final ExitCode exitCode;

    Outage(ExitCode exitCode) {
        this.exitCode = exitCode;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    Outage worse(Outage other) {
        return compareTo(other) < 0 ? other : this;
    }
}
