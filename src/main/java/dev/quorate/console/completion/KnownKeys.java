package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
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
}
