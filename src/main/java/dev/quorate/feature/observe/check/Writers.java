package dev.quorate.feature.observe.check;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.base.concurrent.BoundedCalls;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.job.ProgressMeter;
import dev.quorate.base.time.Sleeper;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntConsumer;

/**
 * Writes random keys, several at once.
 *
 * @param prefix of the keys
 * @param size of the keys and values
 * @param clients number of concurrent writes
 * @param progress receives the number of keys written so far, every ten seconds
 */
record Writers(Keys keys, Bytes prefix, Size size, int clients, IntConsumer progress) {

    private static final long SECOND = 1_000_000_000L;

    /** A shorter pause would take longer than requested. It is left out, and the next write follows at once. */
    private static final long MIN_PAUSE = SECOND / 1000;

    private static final int BETWEEN_PROGRESS = 10;
    private static final String ACTIVITY = "write keys";

    /** The size in bytes of a key without its prefix, and of a value. */
    record Size(int key, int value) {}

    /** Writes at most {@code rate} keys per second, for {@code duration}. */
    Latencies.Summary forTime(Duration duration, int rate) throws InterruptedException {
        Latencies latencies = new Latencies();
        long start = System.nanoTime();
        long end = start + duration.toNanos();
        try (BoundedCalls writes = new BoundedCalls(clients);
                ProgressMeter meter = ProgressMeter.start()) {
            Ticks ticks = new Ticks(start);
            long due = start;
            while (due < end && System.nanoTime() < end) {
                pauseUntil(due);
                writes.begin(() -> write(latencies));
                due = Math.max(due, System.nanoTime() - MIN_PAUSE) + SECOND / rate;
                meter.report(ACTIVITY, due - start, end - start);
                ticks.tell(latencies);
            }
            writes.awaitAll();
        }
        return latencies.summary();
    }

    /** Writes {@code count} keys as fast as the cluster accepts them. */
    Latencies.Summary forCount(int count) throws InterruptedException {
        Latencies latencies = new Latencies();
        try (BoundedCalls writes = new BoundedCalls(clients);
                ProgressMeter meter = ProgressMeter.start()) {
            Ticks ticks = new Ticks(System.nanoTime());
            for (int i = 0; i < count; i++) {
                meter.report(ACTIVITY, i, count);
                writes.begin(() -> write(latencies));
                ticks.tell(latencies);
            }
            writes.awaitAll();
        }
        return latencies.summary();
    }

    private void write(Latencies latencies) {
        long start = System.nanoTime();
        try {
            keys.put(PutRequest.of(key(), Bytes.wrap(new byte[size.value()])));
            latencies.add(System.nanoTime() - start);
        } catch (FailureException e) {
            latencies.addError(e.failure().what());
        }
    }

    private Bytes key() {
        byte[] key = Arrays.copyOf(prefix.unsafeArray(), prefix.length() + size.key());
        ByteBuffer.wrap(key)
                .putLong(prefix.length(), ThreadLocalRandom.current().nextLong());
        return Bytes.wrap(key);
    }

    private static void pauseUntil(long due) throws InterruptedException {
        long left = due - System.nanoTime();
        if (left >= MIN_PAUSE) {
            Sleeper.real().sleep(Duration.ofNanos(left));
        }
    }

    /** Reports the progress every ten seconds. */
    private final class Ticks {
        private long next;

        Ticks(long start) {
            next = start + BETWEEN_PROGRESS * SECOND;
        }

        void tell(Latencies latencies) {
            long now = System.nanoTime();
            if (now >= next) {
                next = now + BETWEEN_PROGRESS * SECOND;
                progress.accept(latencies.count());
            }
        }
    }
}
