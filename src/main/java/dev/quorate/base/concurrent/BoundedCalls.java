package dev.quorate.base.concurrent;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs a limited number of tasks in parallel. The caller adds one task after another and is blocked while the limit is reached.
 * If a task fails, the caller's next call throws its exception, and no more tasks are started. Closing interrupts the tasks
 * that are still running.
 */
public final class BoundedCalls implements AutoCloseable {

    private static final int SECONDS_TO_WIND_UP = 2;

    private final int width;
    private final Semaphore room;
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** A task that runs while the caller continues. */
    @FunctionalInterface
    public interface Work {
        void run() throws InterruptedException;
    }

    /** @param width the maximum number of tasks that run at the same time */
    public BoundedCalls(int width) {
        this.width = width;
        this.room = new Semaphore(width);
    }

    /**
     * Starts {@code work} once fewer tasks than the maximum are running. Throws the exception of an earlier task if one has
     * failed.
     */
    public void begin(Work work) throws InterruptedException {
        room.acquire();
        rethrow();
        threads.execute(() -> run(work));
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        } finally {
            room.release();
        }
    }

    /** Waits until all tasks have ended. Throws the exception of the first that failed, if any. */
    public void awaitAll() throws InterruptedException {
        room.acquire(width);
        room.release(width);
        rethrow();
    }

    /** Whether a task has failed. */
    public boolean hasFailed() {
        return failure.get() != null;
    }

    private void rethrow() {
        RuntimeException thrown = failure.get();
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(SECONDS_TO_WIND_UP, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
