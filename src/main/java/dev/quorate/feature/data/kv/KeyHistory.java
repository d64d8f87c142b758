package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches.Watch;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads every version of a key that etcd still has, including deletions. It uses a watch from the oldest available revision
 * to the newest, because only a watch reports when a key was deleted.
 */
final class KeyHistory {

    /** After this time without an event, etcd is asked for its progress, to find out whether there are more events. */
    private static final Duration QUIET = Duration.ofMillis(200);

    private final EtcdClient client;
    private final KeyRange range;
    private final int limit;
    private final Duration patience;
    private final Deque<WatchEvent> versions = new ArrayDeque<>();
    private long count;

    private KeyHistory(EtcdClient client, Bytes key, int limit, Duration patience) {
        this.client = client;
        this.range = KeyRange.single(key);
        this.limit = limit;
        this.patience = patience;
    }

    /**
     * The newest versions of a key, oldest first.
     *
     * @param count number of versions that etcd still has
     * @param compacted the oldest revision that can be read; 0 if nothing was compacted
     */
    record Found(List<WatchEvent> versions, long count, long compacted) {

        /** Notes on what is missing, one sentence each. */
        List<String> remarks() {
            List<String> remarks = new ArrayList<>();
            if (count == 0) {
                remarks.add("etcd has no version of this key");
            } else if (count > versions.size()) {
                remarks.add("the newest " + versions.size() + " of " + count + " versions; --limit shows more");
            }
            if (compacted > 0) {
                remarks.add("history begins at revision " + compacted + ": what was before is compacted");
            }
            return remarks;
        }
    }

    /** @param patience how long to wait for each response */
    static Found of(EtcdClient client, Bytes key, int limit, Duration patience) throws InterruptedException {
        return new KeyHistory(client, key, limit, patience).find();
    }

    private Found find() throws InterruptedException {
        RangeResponse now = client.keys().range(RangeRequest.of(range).withKeysOnly(true));
        long compacted = follow(1, now);
        if (compacted > 0) {
            RangeRequest oldest = RangeRequest.of(range).withRevision(compacted);
            client.keys().range(oldest).keyValues().forEach(kept -> add(put(kept)));
            if (compacted < now.header().revision()) {
                long moved = follow(compacted + 1, now);
                requireUnmoved(moved);
            }
        }
        return new Found(List.copyOf(versions), count, compacted);
    }

    private static WatchEvent put(KeyValue keyValue) {
        return new WatchEvent(WatchEvent.Type.PUT, keyValue, Optional.empty());
    }

    private static void requireUnmoved(long compacted) {
        if (compacted > 0) {
            throw OperatorException.of(
                    ExitCode.ERROR, "the history was compacted while it was read, up to " + compacted, "try again");
        }
    }

    /**
     * Adds the events from revision {@code start} up to {@code now}.
     *
     * @return the oldest available revision if {@code start} is compacted, else 0
     */
    private long follow(long start, RangeResponse now) throws InterruptedException {
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        try (Watch watch = client.watches().open(new WatchRequest(range, start, false, false), answers::add)) {
            while (true) {
                WatchResponse answer = next(answers, watch);
                if (answer.canceled()) {
                    return requireCompacted(answer);
                }
                long newest = now.header().revision();
                answer.events().stream()
                        .filter(event -> event.keyValue().modRevision() <= newest)
                        .forEach(this::add);
                if (isLast(answer, now)) {
                    return 0;
                }
            }
        }
    }

    private WatchResponse next(BlockingQueue<WatchResponse> answers, Watch watch) throws InterruptedException {
        WatchResponse answer = answers.poll(QUIET.toMillis(), TimeUnit.MILLISECONDS);
        if (answer != null) {
            return answer;
        }
        watch.requestProgress();
        answer = answers.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (answer == null) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "no answer to the watch within " + patience.toSeconds() + " s",
                    "try again, or give it more time with --command-timeout");
        }
        return answer;
    }

    private static long requireCompacted(WatchResponse answer) {
        if (answer.compactRevision() > 0) {
            return answer.compactRevision();
        }
        throw OperatorException.of(ExitCode.ERROR, "etcd ended the watch: " + answer.cancelReason());
    }

    /** Whether the key's current version has arrived, or etcd has reported that there are no more events. */
    private static boolean isLast(WatchResponse answer, RangeResponse now) {
        if (answer.events().isEmpty()) {
            return !answer.created();
        }
        long last = answer.events().getLast().keyValue().modRevision();
        return last > now.header().revision()
                || now.keyValues().stream().anyMatch(present -> last >= present.modRevision());
    }

    private void add(WatchEvent version) {
        count++;
        versions.addLast(version);
        if (versions.size() > limit) {
            versions.removeFirst();
        }
    }
}
