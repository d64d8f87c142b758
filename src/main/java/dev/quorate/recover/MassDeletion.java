package dev.quorate.recover;

import dev.quorate.etcd.Bytes;
import dev.quorate.etcd.EtcdClient;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.RangeRequest;
import dev.quorate.etcd.WatchEvent;
import dev.quorate.etcd.WatchRequest;
import dev.quorate.etcd.WatchResponse;
import dev.quorate.output.Quoting;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Many keys that one request deleted a short while ago. Only the operator knows whether that was a mistake.
 *
 * @param prefix what they all begin with
 */
record MassDeletion(long revision, int keys, Bytes prefix) {
    private static final int MANY = 10;

    /** In revisions. etcd sends the past events of up to 1,000 in one answer. */
    private static final List<Long> LOOK_BACK = List.of(1L, 4L, 16L, 64L, 256L, 1000L);

    /**
     * The latest one up to {@code revision}, unless keys with its prefix have been created since. Events contain values, so they
     * are read only if the number of keys has dropped.
     *
     * @param patience how long to wait for the events
     */
    static Optional<MassDeletion> before(long revision, EtcdClient client, Duration patience)
            throws InterruptedException {
        long later = count(client, Bytes.EMPTY, revision);
        for (long back : LOOK_BACK) {
            long earlier = Math.max(1, revision - back);
            long keys = count(client, Bytes.EMPTY, earlier);
            if (keys - later >= MANY) {
                return from(earlier + 1, client, patience)
                        .flatMap(answer -> among(answer.events()))
                        .filter(found -> count(client, found.prefix, 0) <= count(client, found.prefix, found.revision));
            }
            later = keys;
        }
        return Optional.empty();
    }

    private static long count(EtcdClient client, Bytes prefix, long revision) {
        return client.keys()
                .range(RangeRequest.of(KeyRange.prefix(prefix))
                        .withRevision(revision)
                        .withCountOnly(true))
                .count();
    }

    private static Optional<WatchResponse> from(long revision, EtcdClient client, Duration patience)
            throws InterruptedException {
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        Consumer<WatchResponse> listener = answer -> {
            if (answer.canceled() || !answer.events().isEmpty()) {
                answers.add(answer);
            }
        };
        try (var _ = client.watches().open(new WatchRequest(KeyRange.all(), revision, false, false), listener)) {
            return Optional.ofNullable(answers.poll(patience.toMillis(), TimeUnit.MILLISECONDS));
        }
    }

    private static Optional<MassDeletion> among(List<WatchEvent> events) {
        return events.stream()
                .filter(event -> event.type() == WatchEvent.Type.DELETE)
                .map(WatchEvent::keyValue)
                .collect(Collectors.groupingBy(KeyValue::modRevision))
                .values()
                .stream()
                .filter(keys -> keys.size() >= MANY)
                .map(keys -> new MassDeletion(
                        keys.getFirst().modRevision(),
                        keys.size(),
                        keys.stream()
                                .map(KeyValue::key)
                                .reduce(MassDeletion::common)
                                .orElseThrow()))
                .max(Comparator.comparingInt(MassDeletion::keys).thenComparingLong(MassDeletion::revision));
    }

    private static Bytes common(Bytes one, Bytes other) {
        int length = Arrays.mismatch(one.unsafeArray(), other.unsafeArray());
        return length < 0 ? one : Bytes.wrap(Arrays.copyOf(one.unsafeArray(), length));
    }

    String text() {
        return "%d keys that begin with %s were deleted at revision %d"
                .formatted(keys, Quoting.of(prefix.unsafeArray()), revision);
    }

    /** @param context see {@link ClusterEvidence#context} */
    Advice undo(String context) {
        String word = Quoting.of(prefix.unsafeArray());
        String flags = "--prefix --rev " + (revision - 1) + context;
        return new Advice(
                "kv revert " + (prefix.startsWith(Bytes.of("-")) ? flags + " -- " + word : word + " " + flags),
                "only if that was a mistake: shows the keys and writes them again");
    }
}
