package dev.quorate.change.runner;

import java.util.List;

/** Why a console takes the {@link ChangeLock}. This decides whether it may take it from a console that is alive. */
enum LockKind {
    CHANGE,
    /** A {@link RollingChange}. */
    ROLLING,
    /** A rolling change that the operator has asked to continue here. */
    RESUMED,
    /** A change that may be hanging in a broken cluster must not delay its recovery. Two recoveries exclude each other. */
    RECOVERY;

    /** The kinds from which this one takes the lock. */
    List<LockKind> takesOver() {
        return switch (this) {
            case CHANGE, ROLLING -> List.of();
            case RESUMED -> List.of(ROLLING, RESUMED);
            case RECOVERY -> List.of(CHANGE, ROLLING, RESUMED);
        };
    }
}
