package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.Leases.Granted;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A lease that is kept alive until it is closed. It survives the failure of members: it is lost only if no member renewed it
 * for nearly its whole time to live, or if it was revoked.
 */
final class LeaseSession implements AutoCloseable {

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(250);

    /** The loss is declared this long before the lease can expire, so that its holder has stopped by then. */
    private static final Duration MAX_MARGIN = Duration.ofSeconds(1);

    private final Leases leases;
    private final long id;
    private final Duration ttl;
    private final CompletableFuture<OperatorException> lost = new CompletableFuture<>();
    private final List<Thread> threads = new ArrayList<>();

    /** When the last successful request was sent; etcd counts the time to live from some later moment. */
    private volatile long renewed;

    private LeaseSession(Leases leases, Granted granted, long asked) {
        this.leases = leases;
        this.id = granted.id();
        this.ttl = Duration.ofSeconds(granted.ttl());
        this.renewed = asked;
    }

    /** @param ttl in seconds; etcd may grant a longer one */
    static LeaseSession open(Leases leases, long ttl) {
        long asked = System.nanoTime();
        LeaseSession session = new LeaseSession(leases, leases.grant(ttl, 0), asked);
        session.start(session::renew);
        session.start(session::awaitExpiry);
        return session;
    }

    /** Waits until the session is lost, and returns why. */
    @FunctionalInterface
    interface LossWatch {
        OperatorException await() throws InterruptedException;
    }

    /** Runs {@code watch} until the session is closed. */
    void start(LossWatch watch) {
        threads.add(Thread.ofVirtual().name("lease").start(() -> {
            try {
                lost.complete(watch.await());
            } catch (InterruptedException | Interruption _) {
                Thread.currentThread().interrupt(); // closed
            }
        }));
    }

    long id() {
        return id;
    }

    /** Runs {@code action} when the lease is lost, or at once if it is already lost. */
    void onLoss(Runnable action) {
        var _ = lost.thenRun(action);
    }

    /** Why the session is lost; empty if it is not. */
    Optional<OperatorException> loss() {
        return lost.isDone() ? Optional.of(lost.join()) : Optional.empty();
    }

    /** @throws OperatorException if the lease is lost */
    void requireAlive() {
        if (lost.isDone()) {
            throw lost.join();
        }
    }

    /**
     * Waits until the operator interrupts it, which is the normal end.
     *
     * @throws OperatorException if the lease is lost before that
     */
    void holdUntilInterrupted() {
        try {
            throw lost.get();
        } catch (InterruptedException _) {
            // The interrupt flag stays cleared: the lock must still be released.
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    OperatorException expired() {
        return OperatorException.of(
                ExitCode.ERROR,
                "session expired: its lease was revoked, or no member renewed it for " + ttl.toSeconds() + " s",
                "run endpoint status; specify a longer --ttl to survive longer outages");
    }

    /** Renews the lease until etcd says that it is gone. */
    private OperatorException renew() throws InterruptedException {
        while (!lost.isDone()) {
            long sent = System.nanoTime();
            try {
                if (leases.keepAliveOnce(id).ttl() <= 0) {
                    break;
                }
                renewed = sent;
                Sleeper.real().sleep(ttl.dividedBy(3));
            } catch (OperatorException _) {
                Sleeper.real().sleep(BETWEEN_TRIES);
            }
        }
        return expired();
    }

    /** Has a thread of its own, because a renewal can wait for longer than the lease lasts. */
    private OperatorException awaitExpiry() throws InterruptedException {
        Duration safe = ttl.minus(Collections.min(List.of(MAX_MARGIN, ttl.dividedBy(4))));
        while (true) {
            Duration left = safe.minusNanos(System.nanoTime() - renewed);
            if (!left.isPositive()) {
                return expired();
            }
            Sleeper.real().sleep(left);
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            leases.revoke(id);
        } catch (FailureException e) {
            lost.complete(expired()); // if the lease still exists, it expires at the end of its time to live
        }
    }
}
