package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks one endpoint the same question repeatedly, on a thread of its own, and keeps the last reply. */
final class RepeatedQuery<T> implements AutoCloseable {

    /** How soon a change of the interval takes effect. */
    private static final Duration GLANCE = Duration.ofSeconds(1);

    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(10);
    private static final int LATENCIES_KEPT = 10;

    private final Deque<Optional<Duration>> latencies = new ArrayDeque<>();
    private final Endpoint endpoint;
    private final Supplier<Duration> interval;
    private final Function<Endpoint, T> question;
    private final Thread thread;
    private volatile @Nullable Reply<T> last;

    /**
     * @param interval time between the beginnings of two queries; may change
     * @param patience how long to wait for each answer
     */
    RepeatedQuery(Endpoint endpoint, Supplier<Duration> interval, Duration patience, Function<Endpoint, T> question) {
        this.endpoint = endpoint;
        this.interval = interval;
        this.question = question;
        this.thread = Daemons.start("top " + endpoint, () -> run(patience));
    }

    private void run(Duration patience) {
        long begin = System.nanoTime();
        ExecutorService caller = Daemons.atMost(1, "top call");
        try {
            while (true) {
                keep(EndpointQuery.ask(caller, List.of(endpoint), patience, question)
                        .getFirst());
                begin = awaitNext(begin);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            caller.shutdownNow();
        }
    }

    private synchronized void keep(Reply<T> reply) {
        last = reply;
        latencies.add(reply.value().map(_ -> reply.took()));
        if (latencies.size() > LATENCIES_KEPT) {
            latencies.remove();
        }
    }

    /** How long the last queries took, oldest first; empty for those that failed. */
    synchronized List<Optional<Duration>> latencies() {
        return List.copyOf(latencies);
    }

    /** Waits until the next query is due, and returns when that was. */
    private long awaitNext(long begin) throws InterruptedException {
        long answered = System.nanoTime();
        long due = next(begin, answered);
        while (due - System.nanoTime() > 0) {
            long left = Math.max(0, due - System.nanoTime());
            Sleeper.real().sleep(Duration.ofNanos(Math.min(left, GLANCE.toNanos())));
            due = next(begin, answered);
        }
        return due;
    }

    /**
     * When the next query is due: a whole number of intervals after {@code begin}, however long the answer took. All
     * members are then queried at the same moments, and their raft indexes can be compared.
     */
    private long next(long begin, long answered) {
        long length = interval.get().toNanos();
        if (last().flatMap(Reply::failure).isPresent()) {
            length = Math.min(length, LONGEST_AFTER_FAILURE.toNanos());
        }
        return begin + ((answered - begin) / length + 1) * length;
    }

    /** Empty until the first query has ended. */
    Optional<Reply<T>> last() {
        return Optional.ofNullable(last);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
