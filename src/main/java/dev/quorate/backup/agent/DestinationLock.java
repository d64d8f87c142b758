package dev.quorate.backup.agent;

import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.backup.destination.WriteIntervals;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.LockFile;
import dev.quorate.base.time.DurationText;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Keeps a second backup agent out of a destination. A directory is locked. A bucket cannot be, so there a backup agent of another machine is
 * known by its recent writes.
 *
 * @param agent see {@link ChangeHeader#agent}
 */
record DestinationLock(DestinationWriter target, LockFile lock, String agent) implements AutoCloseable {

    /** @throws OperatorException if another backup agent has the lock */
    static DestinationLock take(DestinationWriter target, StateDirectory stateDirectory) {
        Path file = target.lock();
        try {
            String agent = OperatingSystem.hostName() + ":" + stateDirectory.directory();
            LockFile lock = LockFile.tryTake(file)
                    .orElseThrow(() -> taken(target, "another backup agent", "stop that agent first"));
            return new DestinationLock(target, lock, agent);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    void requireNoOtherAgent(SeriesEnd end, Instant now) {
        Duration silence = WriteIntervals.in(target.destination()).silence();
        boolean running =
                !end.stopped() && end.position().complete().plus(silence).isAfter(now);
        if (target instanceof BucketTarget && running && !end.header().agent().equals(agent)) {
            throw taken(
                    target,
                    "the backup agent on " + end.header().agent(),
                    "stop that agent first; if it was killed, wait for " + DurationText.text(silence));
        }
    }

    private static OperatorException taken(DestinationWriter target, String who, String hint) {
        return OperatorException.of(
                ExitCode.ERROR,
                who + " is writing to " + target.destination(),
                "choose another destination, or " + hint);
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot unlock " + target.destination() + ": " + e.getMessage(), e);
        }
    }
}
