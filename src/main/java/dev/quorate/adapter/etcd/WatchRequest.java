package dev.quorate.adapter.etcd;

/**
 * @param startRevision first revision to report, 0 for new events only
 * @param previous whether events include the key and value before the change
 * @param progressNotify whether to report etcd's progress, as answers without events, while nothing changes
 * @param onlyDeletions whether etcd leaves out the events of puts
 */
public record WatchRequest(
        KeyRange range, long startRevision, boolean previous, boolean progressNotify, boolean onlyDeletions) {

    /** A request for events of all types. */
    public WatchRequest(KeyRange range, long startRevision, boolean previous, boolean progressNotify) {
        this(range, startRevision, previous, progressNotify, false);
    }

    public WatchRequest withStartRevision(long revision) {
        return new WatchRequest(range, revision, previous, progressNotify, onlyDeletions);
    }
}
