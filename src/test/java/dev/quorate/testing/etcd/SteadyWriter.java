package dev.quorate.testing.etcd;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An {@link IndependentClient} that writes while a cluster is changed, at most {@link #MAX_COUNT} keys. What was acknowledged must be there
 * afterwards.
 */
public final class SteadyWriter implements AutoCloseable {

    private static final int MAX_COUNT = 100_000;
    /** Often enough to meet every step of a change. Without a pause, the writes would take a whole processor. */
    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(20);

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(10);

    private final EtcdSettings settings;
    private final String prefix;
    private final List<String> acknowledged = new ArrayList<>();
    private final AtomicInteger count = new AtomicInteger();
    private final Thread thread;
    private final CountDownLatch writing = new CountDownLatch(1);
    private volatile boolean ended;
    private volatile @Nullable IOException refusal;
    private Duration longestGap = Duration.ZERO;
    private final Duration interval;
    private final List<String> failures = new ArrayList<>();

    /** Returns when the first write was acknowledged, so that a change that is quick meets it too. */
    public SteadyWriter(EtcdSettings settings, String prefix) throws InterruptedException {
        this(settings, prefix, DEFAULT_INTERVAL);
    }

    /** @param interval the average time between two writes: after a delay, it catches up */
    public SteadyWriter(EtcdSettings settings, String prefix, Duration interval) throws InterruptedException {
        this.interval = interval;
        this.settings = settings;
        this.prefix = prefix;
        this.thread = Thread.ofPlatform().name("steady writer").daemon().start(this::write);
        if (!writing.await(30, TimeUnit.SECONDS)) {
            close();
            throw new AssertionError("no write was acknowledged", refusal);
        }
    }

    /**
     * A writer for tests of the longest gap, which repeats a write after a second. etcd drops a write that reaches a leader
     * during its handover without an answer, so with a longer timeout the gap would be that timeout.
     */
    public static SteadyWriter impatient(EtcdSettings settings, String prefix) throws InterruptedException {
        var timeouts = new EtcdSettings.Timeouts(settings.timeouts().dial(), Duration.ofSeconds(1));
        return new SteadyWriter(settings.withTimeouts(timeouts), prefix);
    }

    private void write() {
        long start = System.nanoTime();
        long last = start;
        try (IndependentClient client = new IndependentClient(settings)) {
            for (int number = 0; number < MAX_COUNT && !ended; number++) {
                String key = prefix + number;

                boolean atOnce = put(client, key);
                if (!atOnce && !put(client, key)) {
                    failures.add(key + ": " + refusal);
                    continue;
                }
                long now = System.nanoTime();
                longestGap = longestGap.compareTo(Duration.ofNanos(now - last)) > 0
                        ? longestGap
                        : Duration.ofNanos(now - last);
                last = now;
                acknowledged.add(key);
                count.incrementAndGet();
                writing.countDown();
                LockSupport.parkNanos(start + (number + 1) * interval.toNanos() - now);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean put(IndependentClient client, String key) throws InterruptedException {
        try {
            client.put(key, key);
            return true;
        } catch (IOException e) {
            refusal = e; // not acknowledged: it may be there or not
            LockSupport.parkNanos(AFTER_REFUSAL.toNanos());
            return false;
        }
    }

    /** Fails unless a write that begins from now on is acknowledged. */
    public void awaitAnother() {
        int underWay = count.get() + 1;
        Waits.await("another write").until(() -> count.get() > underWay);
    }

    /** The writes that failed again when they were retried, each with its error. Known at the end. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Ends it, and returns the keys whose writing was acknowledged. */
    public List<String> end() {
        close();
        return List.copyOf(acknowledged);
    }

    /** The longest time between two acknowledged writes. Known at the end. */
    public Duration longestGap() {
        return longestGap;
    }

    @Override
    public void close() {
        ended = true;
        try {
            thread.join(Duration.ofSeconds(30));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
