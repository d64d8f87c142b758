package dev.quorate.backup.destination;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** The flags that choose a point of a continuous backup. */
public final class PointFlags {

    public static final Flag<Optional<PointInTime>> AT = Flag.optional(
            "at",
            ValueTypes.TIME,
            "time to restore from a continuous backup, such as 10:42 or '20m ago' (default: the latest)");
    public static final Flag<Optional<Long>> REVISION =
            Flag.optional("rev", ValueTypes.INT64, "revision to restore from a continuous backup");

    private PointFlags() {}

    public static RestorePoint point(Values values, BackupDestination destination, Clock clock)
            throws InterruptedException {
        requireOne(values.get(AT), values.get(REVISION));
        return point(destination, values.get(AT).map(typed -> typed.instant(clock)), values.get(REVISION));
    }

    /** With neither {@code time} nor {@code revision}, the latest point. */
    public static RestorePoint point(BackupDestination destination, Optional<Instant> time, Optional<Long> revision)
            throws InterruptedException {
        if (time.isPresent()) {
            return destination.at(time.get()).requireCertain();
        }
        return (revision.isPresent() ? destination.atRevision(revision.get()) : destination.latest()).requireCertain();
    }

    /** @throws OperatorException if both are given */
    public static void requireOne(Optional<PointInTime> time, Optional<Long> revision) {
        if (time.isPresent() && revision.isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--at and --rev cannot be used together", "use only one of them");
        }
    }

    /** @throws OperatorException if one is given, although {@code word} is not the destination of a continuous backup */
    public static void requireNone(Values values, String word) {
        if (values.given(AT) || values.given(REVISION)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--at and --rev require a continuous backup, but " + word + " does not contain one",
                    "specify the directory of a continuous backup (see 'help snapshot follow'), or omit --at"
                            + " and --rev");
        }
    }
}
