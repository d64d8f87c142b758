package dev.quorate.backup.agent;

import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.WriteIntervals;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.environment.HeapLimit;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.ChangeBatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes what a feed has received, at the pace of the destination. */
record ChangeCopier(
        DestinationWriter target,
        ChangeFeed feed,
        SnapshotTimer timer,
        ChangeFileWriter writer,
        BackupAgentTools tools) {

    /** Time for the watch to show that the cluster continues the saved changes. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(400);

    /**
     * Returns when it is interrupted and has saved the rest.
     *
     * @param begun is run after the first write
     */
    void run(Runnable begun) throws InterruptedException {
        try {
            copy(FIRST_PAUSE, true);
            begun.run();
            copyAll();
        } catch (InterruptedException _) {
            stop();
        } catch (FailureException e) {
            if (!Thread.interrupted() && !(e instanceof Interruption)) {
                throw e;
            }
            stop();
        }
    }

    private void copyAll() throws InterruptedException {
        WriteIntervals pace = WriteIntervals.in(target.destination());
        long written = System.nanoTime();
        long begun = written;
        HeapLimit heap = new HeapLimit(24 << 20);
        while (true) {
            heap.enforce();
            timer.startIfDue(writer.revision());
            Duration pause = pace.changes().minusNanos(System.nanoTime() - begun);
            begun = System.nanoTime() + Math.max(0, pause.toNanos());
            if (copy(pause, begun - written >= pace.heartbeat().toNanos())) {
                written = System.nanoTime();
            }
            begun = Math.min(begun, System.nanoTime());
        }
    }

    /** Returns whether it has written. What was received before a failure is saved before that is thrown. */
    private boolean copy(Duration pause, boolean heartbeat) throws InterruptedException {
        feed.received().await(pause);
        tools.clock().setBack().ifPresent(feed.received()::fail);
        Optional<RuntimeException> failure = feed.received().failure();
        ChangeBatch batch = feed.take(timer.newest().access());
        boolean needed = !batch.isHeartbeat() || (heartbeat && failure.isEmpty());
        if (needed && writer.write(batch)) {
            requireOwnSeries();
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return needed;
    }

    /** A bucket accepts writes whatever has happened to the files before them. */
    private void requireOwnSeries() throws InterruptedException {
        List<Series> all = Series.among(target.storage().names());
        if (all.isEmpty()
                || all.getLast().files().isEmpty()
                || !all.getLast().files().getLast().name().equals(writer.file())) {
            throw OperatorException.of(ExitCode.ERROR, "another process has written to " + target.destination());
        }
        if (!all.getLast().reachesItsEnd()) {
            timer.hurry();
        }
    }

    /** Writes on another thread: the interruption that has just woken this one may still close the next file that it opens. */
    private void stop() throws InterruptedException {
        ChangeBatch last = feed.take(timer.newest().access());
        feed.close();
        try {
            new ParallelWork(1).all(List.of(last), batch -> {
                writer.stop(batch);
                return batch;
            });
        } catch (RuntimeException e) {
            // The agent tries again after a failure, unless it still sees the request to stop.
            Thread.currentThread().interrupt();
            throw e;
        }
        tools.note().accept("stopped after revision " + last.position().revision());
    }
}
