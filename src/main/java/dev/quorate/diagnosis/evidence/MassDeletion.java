package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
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
import java.util.stream.Stream;

/**
 * Many keys that one request deleted a short while ago. Only the operator knows whether that was a mistake.
 *
 * @param prefix what they all begin with
 */
public record MassDeletion(long revision, int keys, Bytes prefix) {
    private static final int MANY = 10;

    /** Kubernetes deletes the objects of a namespace one by one, so the deletion of its own key stands for them. */
    private static final Bytes NAMESPACES = Bytes.of(KubeValue.REGISTRY + "namespaces/");

    /** In revisions. etcd sends the past events of up to 1,000 in one answer. It loads all values since the start of a watch into
     * memory, so a longer search could harm the cluster. */
    private static final long LOOK_BACK = 1000;

    /** Each takes two requests that count keys. */
    private static final int MAX_CHECKED = 5;

    /** Longer than etcd waits to send past events: older releases report progress before them. */
    private static final Duration ASK_EVERY = Duration.ofMillis(250);

    private static final int MAX_QUESTIONS = 12;

    /**
     * The result of a search.
     *
     * @param coverage whether all of etcd's history was searched
     */
    public record Search(Optional<MassDeletion> found, Observation coverage) {
        public static final Search NONE = skipped("not searched");

        static Search skipped(String reason) {
            return new Search(Optional.empty(), Observation.skipped(Observation.Subject.DELETIONS, "", reason));
        }
    }

    /** The latest one around {@code revision} after which no keys with its prefix have been created. */
    public static Search before(long revision, EtcdClient client) throws InterruptedException {
        Optional<WatchResponse> answer = from(Math.max(1, revision - LOOK_BACK + 1), client);
        long compacted = answer.map(WatchResponse::compactRevision).orElse(0L);
        Optional<MassDeletion> latest = (compacted > 0 ? from(compacted + 1, client) : answer)
                .stream()
                        .flatMap(deletions -> latestFirst(deletions.events()))
                        .limit(MAX_CHECKED)
                        .filter(found -> count(client, found.prefix, 0) <= count(client, found.prefix, found.revision))
                        .findFirst();
        if (answer.isEmpty()) {
            return Search.skipped("etcd did not send its history in time");
        }
        String limit = ("only the last %d revisions were searched for mass deletions; to search older revisions,"
                        + " run: kv diff --rev REVISION PREFIX")
                .formatted(LOOK_BACK);
        return new Search(
                latest,
                compacted == 0 && revision > LOOK_BACK
                        ? Observation.skipped(Observation.Subject.DELETIONS, "", limit)
                        : Observation.of(Observation.Subject.DELETIONS, "", latest.isEmpty()));
    }

    private static long count(EtcdClient client, Bytes prefix, long revision) {
        return client.keys()
                .range(RangeRequest.of(KeyRange.prefix(prefix))
                        .withRevision(revision)
                        .withCountOnly(true))
                .count();
    }

    /** If nothing was deleted, etcd answers only when it is asked for the progress of the watch. */
    private static Optional<WatchResponse> from(long revision, EtcdClient client) throws InterruptedException {
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        Consumer<WatchResponse> listener = answer -> {
            if (answer.canceled() || !answer.created()) {
                answers.add(answer);
            }
        };
        try (var watch =
                client.watches().open(new WatchRequest(KeyRange.all(), revision, false, false, true), listener)) {
            for (int asked = 0; asked < MAX_QUESTIONS; asked++) {
                WatchResponse answer = answers.poll(ASK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
                if (answer != null) {
                    return Optional.of(answer);
                }
                watch.requestProgress();
            }
            return Optional.empty();
        }
    }

    private static Stream<MassDeletion> latestFirst(List<WatchEvent> events) {
        return events.stream()
                .map(WatchEvent::keyValue)
                .collect(Collectors.groupingBy(KeyValue::modRevision))
                .values()
                .stream()
                .filter(keys -> keys.size() >= MANY
                        || (keys.size() == 1 && keys.getFirst().key().startsWith(NAMESPACES)))
                .map(keys -> new MassDeletion(
                        keys.getFirst().modRevision(),
                        keys.size(),
                        keys.stream()
                                .map(KeyValue::key)
                                .reduce(MassDeletion::common)
                                .orElseThrow()))
                .sorted(Comparator.comparingLong(MassDeletion::revision).reversed());
    }

    private static Bytes common(Bytes one, Bytes other) {
        int length = Arrays.mismatch(one.unsafeArray(), other.unsafeArray());
        return length < 0 ? one : Bytes.wrap(Arrays.copyOf(one.unsafeArray(), length));
    }

    /** The Kubernetes namespace that was deleted, as a word of a command. */
    public Optional<String> namespace() {
        return keys == 1 ? Optional.of(Quoting.of(prefix.word().substring(NAMESPACES.length()))) : Optional.empty();
    }

    public String text() {
        if (namespace().isPresent()) {
            return "the Kubernetes namespace %s was deleted at revision %d"
                    .formatted(namespace().get(), revision);
        }
        return "%d keys with the prefix %s were deleted at revision %d"
                .formatted(keys, Quoting.of(prefix.unsafeArray()), revision);
    }
}
