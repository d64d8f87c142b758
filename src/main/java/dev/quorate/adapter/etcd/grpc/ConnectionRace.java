package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.time.FairStopwatch;
import io.grpc.ConnectivityState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Connects to several endpoints and takes the first that is ready, as RFC 8305 does with addresses. Each attempt starts
 * a little after the one before it, or at once if all earlier ones have failed.
 */
final class ConnectionRace {

    private static final Duration HEAD_START = Duration.ofMillis(250);

    private static final Duration WORTH_WAITING = Duration.ofMillis(20);

    private final Iterator<EndpointChannel> waiting;
    private final List<ReadyChannel> running = new ArrayList<>();
    private final Semaphore changes = new Semaphore(0);
    private final Supplier<Duration> timeout;
    private final FairStopwatch watch = FairStopwatch.start();
    private long end;
    private long nextStart;

    /** @param timeout may grow during the race */
    ConnectionRace(List<EndpointChannel> candidates, Supplier<Duration> timeout) {
        waiting = candidates.iterator();
        this.timeout = timeout;
        end = System.nanoTime() + timeout.get().toNanos();
    }

    /** The first endpoint ready, or empty if all failed or none was ready in time. */
    Optional<ReadyChannel> winner() throws InterruptedException {
        startNext();
        while (true) {
            Optional<ReadyChannel> ready = running.stream()
                    .filter(runner -> is(runner, ConnectivityState.READY))
                    .findFirst();
            long now = System.nanoTime();
            boolean allFailed = running.stream().allMatch(ConnectionRace::failed);
            if (ready.isPresent() || isOver(now) || (allFailed && !waiting.hasNext())) {
                return ready;
            }
            if (waiting.hasNext() && (allFailed || now >= nextStart)) {
                startNext();
                continue;
            }
            await(waiting.hasNext() ? Math.min(nextStart, end) : end);
        }
    }

    /** Whether the time is up. Time in which this process could not run is added. */
    private boolean isOver(long now) {
        if (now >= end) {
            Duration left = timeout.get().minus(watch.elapsed());
            end = left.compareTo(WORTH_WAITING) > 0 ? now + left.toNanos() : now;
        }
        return now >= end;
    }

    private void startNext() {
        EndpointChannel next = waiting.next();
        running.add(next.connecting(changes::release));
        nextStart = System.nanoTime() + HEAD_START.toNanos();
    }

    /** Waits for a state change and registers for the next one. */
    private void await(long until) throws InterruptedException {
        long timeout = until - System.nanoTime();
        if (!changes.tryAcquire(timeout, TimeUnit.NANOSECONDS)) {
            return;
        }
        changes.drainPermits();
        for (ReadyChannel runner : running) {
            if (is(runner, ConnectivityState.CONNECTING) || is(runner, ConnectivityState.IDLE)) {
                runner.channel().notifyWhenStateChanged(runner.channel().getState(true), changes::release);
            }
        }
    }

    private static boolean is(ReadyChannel runner, ConnectivityState state) {
        return runner.channel().getState(false) == state;
    }

    private static boolean failed(ReadyChannel runner) {
        return EndpointChannel.isFailure(runner.channel().getState(false));
    }
}
