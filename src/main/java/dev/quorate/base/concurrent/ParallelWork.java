package dev.quorate.base.concurrent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Does the same work for several items in parallel, on at most {@code width} threads. If the caller is interrupted, so is all
 * the work.
 */
public final class ParallelWork {

    /** How many hosts or members are worked on at the same time. */
    public static final int HOSTS = 16;

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final int width;
    private final Duration timeout;

    /** The work for one item. */
    @FunctionalInterface
    public interface Work<T, R> {
        R on(T item) throws InterruptedException;
    }

    public ParallelWork(int width) {
        this(width, DEFAULT_TIMEOUT);
    }

    /** @param timeout how long to wait for interrupted work to end */
    ParallelWork(int width, Duration timeout) {
        this.width = width;
        this.timeout = timeout;
    }

    /** Like {@link #all}, for work that waits for a host or a member. */
    public static <T, R> List<R> onHosts(List<T> items, Work<T, R> work) throws InterruptedException {
        return new ParallelWork(HOSTS).all(items, work);
    }

    /** For work that only computes: uses as many threads as there are processors. */
    public static ParallelWork onAllCpus() {
        return new ParallelWork(Runtime.getRuntime().availableProcessors());
    }

    /**
     * Returns the results in the order of the items. If the work for an item fails, its exception is thrown after all work has
     * ended.
     */
    public <T, R> List<R> all(List<T> items, Work<T, R> work) throws InterruptedException {
        if (items.isEmpty()) {
            return List.of();
        }
        ExecutorService threads = Daemons.atMost(Math.min(width, items.size()), "work");
        try {
            List<Future<R>> futures = new ArrayList<>();
            for (T item : items) {
                futures.add(threads.submit(() -> work.on(item)));
            }
            threads.shutdown();
            return results(futures);
        } catch (InterruptedException e) {
            threads.shutdownNow();
            threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
            throw e;
        }
    }

    private static <R> List<R> results(List<Future<R>> futures) throws InterruptedException {
        List<R> results = new ArrayList<>();
        List<ExecutionException> failures = new ArrayList<>();
        for (Future<R> future : futures) {
            try {
                results.add(future.get());
            } catch (ExecutionException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failure(failures.getFirst());
        }
        return results;
    }

    /** What to throw in the thread that has waited for the work. */
    public static RuntimeException failure(ExecutionException thrown) throws InterruptedException {
        return switch (thrown.getCause()) {
            case InterruptedException interrupted -> throw interrupted;
            case RuntimeException failure -> failure;
            case Error failure -> throw failure;
            case null, default -> new IllegalStateException(thrown);
        };
    }
}
