package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.BackupPosition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Saves the next snapshot of a series when it is due, on another thread, so that changes are saved meanwhile. */
final class SnapshotTimer implements AutoCloseable {

    /** After a failure. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** Between the snapshots that changes of users and roles cause. */
    private static final Duration ACCESS_PAUSE = Duration.ofSeconds(30);

    private static final Duration TO_END = Duration.ofSeconds(2);

    private final SeriesSnapshots snapshots;
    private final ChangeFeed feed;
    private final Clock clock;
    private volatile SeriesSnapshots.Taken newest;
    private volatile Instant due;
    private volatile Instant accessDue = Instant.EPOCH;
    private Thread thread;

    /** Begins by pruning, which makes room in a place that is full. */
    SnapshotTimer(SeriesSnapshots snapshots, ChangeFeed feed, SeriesSnapshots.Taken newest) {
        this.snapshots = snapshots;
        this.feed = feed;
        this.clock = snapshots.tools().clock();
        this.newest = newest;
        this.due = newest.name().saved().plus(snapshots.settings().every());
        this.thread = Daemons.start("follow snapshot", () -> work(false));
    }

    SeriesSnapshots.Taken newest() {
        return newest;
    }

    /** Makes the next snapshot due now. */
    void hurry() {
        due = Instant.EPOCH;
    }

    void startIfDue() {
        Instant now = clock.instant();
        boolean otherAccess = feed.access() != BackupPosition.UNKNOWN && feed.access() != newest.access();
        if (!thread.isAlive() && (now.isAfter(due) || (otherAccess && now.isAfter(accessDue)))) {
            accessDue = now.plus(ACCESS_PAUSE);
            thread = Daemons.start("follow snapshot", () -> work(true));
        }
    }

    private void work(boolean save) {
        try {
            if (save) {
                Duration every = snapshots.settings().every();
                due = clock.instant().plus(every.compareTo(PAUSE) < 0 ? every : PAUSE);
                newest = snapshots.take(newest.name().series(), this::requireSameHistory);
                due = newest.name().saved().plus(every);
            }
            snapshots.prune();
        } catch (OperatorException e) {
            if (feed.received().failure().isEmpty()) {
                snapshots.tools().note().accept("warning: " + e.failure().what() + "; changes are still saved");
            }
        } catch (InterruptedException e) {
            feed.received().fail(new Interruption(e));
        } catch (RuntimeException e) {
            feed.received().fail(e);
        }
    }

    private void requireSameHistory(long clusterId) {
        feed.confirm();
        feed.received().requireWorking();
        if (clusterId != newest.clusterId()) {
            throw OperatorException.of(ExitCode.ERROR, "the snapshot is from another cluster, %x".formatted(clusterId));
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(TO_END);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
