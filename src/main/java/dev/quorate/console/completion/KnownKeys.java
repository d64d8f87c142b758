package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Caches some keys of a store that may be large. A small store needs none. */
final class KnownKeys {

    /** A store that uses no more than this, in bytes, has so few keys that counting them takes no noticeable time. */
    private static final long SMALL_STORE = 16L << 20;

    private static final Duration FRESH = Duration.ofSeconds(30);

    private final Clock clock;
    private @Nullable Known known;

    KnownKeys(Clock clock) {
        this.clock = clock;
    }

    /** Some keys of a store; none if it is small or its history was compacted. */
    record KeySample(boolean smallStore, List<Bytes> keys) {}

    /** @param before the keys to use until {@code search} has ended; empty for a client's first search */
    private record Known(EtcdClient of, Instant since, Future<KeySample> search, Optional<KeySample> before) {}

    /** Starts the first search for {@code client}, unless that was already done. */
    synchronized void prepare(EtcdClient client) {
        if (known == null || !known.of.equals(client)) {
            known = search(client, Optional.empty());
        }
    }

    /** Waits only for the first search. Later ones run in the background, so some keys may no longer exist. */
    KeySample of(EtcdClient client) throws InterruptedException, ExecutionException {
        Known current = refreshed(client);
        return current.search.isDone() || current.before.isEmpty() ? current.search.get() : current.before.get();
    }

    private synchronized Known refreshed(EtcdClient client) {
        if (known == null || !known.of.equals(client) || known.search.state() == Future.State.FAILED) {
            known = search(client, Optional.empty());
        } else if (known.search.state() == Future.State.SUCCESS
                && known.since.plus(FRESH).isBefore(clock.instant())) {
            known = search(client, Optional.of(known.search.resultNow()));
        }
        return known;
    }

    private Known search(EtcdClient client, Optional<KeySample> before) {
        FutureTask<KeySample> search = new FutureTask<>(
                () -> isSmall(client) ? new KeySample(true, List.of()) : new KeySample(false, RecentKeys.of(client)));
        Thread.ofVirtual().name("known keys").start(search);
        return new Known(client, clock.instant(), search, before);
    }

    /** Whether the store is small, according to the first endpoint that answers. */
    private static boolean isSmall(EtcdClient client) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            return threads.invokeAny(client.endpoints().stream()
                            .<Callable<Long>>map(endpoint -> () -> sizeInUse(client, endpoint))
                            .toList())
                    <= SMALL_STORE;
        } finally {
            threads.shutdownNow();
        }
    }

    private static long sizeInUse(EtcdClient client, Endpoint endpoint) {
        return client.maintenance().status(endpoint).dbSizeInUse();
    }

    /**
     * The most recently written keys, read by a watch that starts at an earlier revision. This is the cheapest way to find out
     * where a large store has most of its keys, because etcd reads this history by revision and not by name.
     */
    private static final class RecentKeys {

        private static final int REVISIONS = 100;
        private static final int ENOUGH = 2000;
        private static final int TIMEOUT_MILLISECONDS = 180;

        private final Set<Bytes> seen = new ConcurrentSkipListSet<>();
        private final CountDownLatch finished = new CountDownLatch(1);

        /** The keys in order; none if the history has been compacted. */
        static List<Bytes> of(EtcdClient client) throws InterruptedException {
            Bytes anyKey = Bytes.wrap(new byte[] {0});
            long now = client.keys()
                    .range(RangeRequest.of(KeyRange.single(anyKey)).withSerializable(true))
                    .header()
                    .revision();
            RecentKeys keys = new RecentKeys();
            long first = Math.max(1, now - REVISIONS);
            WatchRequest history = new WatchRequest(KeyRange.all(), first, false, false);
            Watches.Watch watch = client.watches().open(history, answer -> keys.note(answer, now));
            try {
                keys.finished.await(TIMEOUT_MILLISECONDS, TimeUnit.MILLISECONDS);
            } finally {
                watch.close();
            }
            return List.copyOf(keys.seen);
        }

        private void note(WatchResponse answer, long now) {
            for (WatchEvent event : answer.events()) {
                if (event.type() == WatchEvent.Type.PUT && seen.size() < ENOUGH) {
                    seen.add(event.keyValue().key());
                }
            }
            boolean caughtUp =
                    answer.events().stream().anyMatch(event -> event.keyValue().modRevision() >= now);
            if (caughtUp || answer.canceled() || seen.size() >= ENOUGH) {
                finished.countDown();
            }
        }
    }
}
