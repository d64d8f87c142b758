package dev.quorate.adapter.etcd;

/**
 * @param startRevision first revision to report, 0 for new events only
 * @param previous whether events include the key and value before the change
 * @param progressNotify whether to report etcd's progress, as answers without events, while nothing changes
 * @param onlyDeletions whether etcd leaves out the events of puts
 * @param background whether to spare memory and processor time: answers of a few megabytes already come in fragments, which
 *     take etcd longer, and an event may be reported some milliseconds late
 */
public record WatchRequest(
        KeyRange range,
        long startRevision,
        boolean previous,
        boolean progressNotify,
        boolean onlyDeletions,
        boolean background) {

    /** A request for which speed matters most. */
    public WatchRequest(
            KeyRange range, long startRevision, boolean previous, boolean progressNotify, boolean onlyDeletions) {
        this(range, startRevision, previous, progressNotify, onlyDeletions, false);
    }

    /** A request for events of all types. */
    public WatchRequest(KeyRange range, long startRevision, boolean previous, boolean progressNotify) {
        this(range, startRevision, previous, progressNotify, false);
    }

    public WatchRequest withStartRevision(long revision) {
        return new WatchRequest(range, revision, previous, progressNotify, onlyDeletions, background);
    }

    public WatchRequest inBackground() {
        return new WatchRequest(range, startRevision, previous, progressNotify, onlyDeletions, true);
    }
}
