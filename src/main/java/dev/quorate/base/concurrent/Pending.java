package dev.quorate.base.concurrent;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A result that another thread may compute while the caller does something else. Closing it interrupts work that still runs. */
public final class Pending<T> implements AutoCloseable {

    private final FutureTask<T> task;

    /** Computes the result. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    private Pending(FutureTask<T> task) {
        this.task = task;
    }

    /** @param inAdvance whether to start now, on another thread; otherwise {@link #get} does the work */
    public static <T> Pending<T> of(boolean inAdvance, Work<T> work) {
        var task = new FutureTask<>(work::run);
        if (inAdvance) {
            Daemons.start("pending", task);
        }
        return new Pending<>(task);
    }

    /** Waits for the result, and throws what the work has thrown. */
    public T get() throws InterruptedException {
        task.run(); // does nothing if another thread has begun
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw ParallelWork.failure(e);
        }
    }

    /** Waits at most {@code limit} for work that was started in advance, and throws what it has thrown by then. */
    void await(Duration limit) throws InterruptedException {
        try {
            task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw ParallelWork.failure(e);
        } catch (TimeoutException _) {
            return;
        }
    }

    @Override
    public void close() {
        task.cancel(true);
    }
}
