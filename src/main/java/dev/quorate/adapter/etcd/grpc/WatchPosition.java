package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.grpc.proto.WatchAnswer;
import io.etcd.jetcd.api.Event;
import java.util.List;

/**
 * The progress of a watch, so that it can resume on another stream without losing or repeating an event.
 *
 * <p>An answer may come in fragments that split a revision. The watch then resumes at that revision and skips the
 * events already reported.
 */
final class WatchPosition {

    private long next;
    private int deliveredOfNext;
    private int leftOut;

    /** @param startRevision first revision to report, 0 for new events only */
    WatchPosition(long startRevision) {
        next = startRevision;
    }

    /** The revision to start or resume at, 0 for new events only. */
    long next() {
        return next;
    }

    /** Records that a new stream starts at {@link #next()}. */
    void restart() {
        leftOut = deliveredOfNext;
    }

    /** The events of {@code response} that have not been reported yet; they count as reported from now on. */
    List<Event> advance(WatchAnswer response) {
        if (response.getEventsCount() == 0) {
            passQuietly(response);
            return List.of();
        }
        List<Event> events = Responses.events(response);
        int reported = 0;
        while (reported < events.size() && !isFresh(events.get(reported))) {
            reported++;
        }
        List<Event> fresh = events.subList(reported, events.size());
        long last = revision(events.getLast());
        if (response.getFragment()) {
            int delivered = (int) fresh.reversed().stream()
                    .takeWhile(event -> revision(event) == last)
                    .count();
            deliveredOfNext = last == next ? deliveredOfNext + delivered : delivered;
            next = last;
        } else {
            deliveredOfNext = 0;
            next = last + 1;
        }
        return fresh;
    }

    /**
     * Handles an answer without events, which may report progress. The answer to an explicit progress request is
     * ignored: etcd before 3.4.25 and 3.5.8 sends it too early (etcd-io/etcd#15220). It has the watch id −1.
     */
    private void passQuietly(WatchAnswer response) {
        boolean begins = response.getCreated() && next == 0;
        boolean progress = !response.getCreated() && !response.getCanceled() && response.getWatchId() >= 0;
        if (begins || (progress && deliveredOfNext == 0)) {
            next = Math.max(next, response.getHeader().getRevision() + 1);
        }
    }

    private boolean isFresh(Event event) {
        long revision = revision(event);
        if (revision == next && leftOut > 0) {
            leftOut--;
            return false;
        }
        return revision >= next;
    }

    private static long revision(Event event) {
        return event.getKv().getModRevision();
    }
}
