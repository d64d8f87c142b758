package dev.quorate.base.concurrent;

import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Makes queries at the same time only to fill the memory of their hosts, so that their reads travel in a few requests. The code that
 * needs an answer then makes the query again, and is told of any failure.
 */
public final class Survey {

    private static final ParallelWork QUERIES = new ParallelWork(64);
    private static final ThreadLocal<@Nullable Survey> CURRENT = new InheritableThreadLocal<>();

    private final AtomicInteger notBegun = new AtomicInteger();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    private Survey() {}

    public static void of(List<? extends Pending.Work<?>> queries) throws InterruptedException {
        QUERIES.all(queries, expecting(queries)::succeeds);
    }

    /** Stops waiting after {@code limit}. A read that hangs is then still under way, so its time limit is not waited for twice. */
    public static void within(Duration limit, List<? extends Pending.Work<?>> queries) throws InterruptedException {
        Survey survey = expecting(queries);
        try (var all = Pending.of(true, () -> QUERIES.all(queries, survey::succeeds))) {
            all.await(limit);
        }
    }

    /** A survey within a query becomes a part of the one around it. */
    private static Survey expecting(List<?> queries) {
        Survey survey = current().orElseGet(Survey::new);
        survey.notBegun.addAndGet(queries.size());
        return survey;
    }

    /** The survey for which the calling thread works. */
    public static Optional<Survey> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Whether a query needs only CPU time to reach its next read, so that a request should wait for it. */
    public boolean isComputing() {
        return notBegun.get() > 0 || threads.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE);
    }

    private boolean succeeds(Pending.Work<?> query) throws InterruptedException {
        CURRENT.set(this);
        threads.add(Thread.currentThread());
        notBegun.decrementAndGet();
        try {
            query.run();
            return true;
        } catch (OperatorException _) {
            return false;
        } finally {
            threads.remove(Thread.currentThread());
        }
    }
}
