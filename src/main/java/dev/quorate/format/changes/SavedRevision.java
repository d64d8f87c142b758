package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.WatchEvent;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * All that one transaction changed. etcd does not record when: it was between two readings of the follower's clock.
 *
 * @param notBefore when the cluster was last known not to have this revision
 * @param seen when the follower received it
 */
public record SavedRevision(long revision, Instant notBefore, Instant seen, List<WatchEvent> events) {

    private static final int EVENT_BYTES = 200;

    public SavedRevision {
        events = List.copyOf(events);
    }

    /** About the memory that it takes, in bytes. */
    public long size() {
        long size = 0;
        for (WatchEvent event : events) {
            size += EVENT_BYTES
                    + event.keyValue().key().length()
                    + event.keyValue().value().length();
        }
        return size;
    }

    /** Tells it from the same revision of another history. Deletions do not count, as a compaction may remove them. */
    public long fingerprint() {
        CRC32C sum = new CRC32C();
        for (WatchEvent event : events) {
            if (event.type() == WatchEvent.Type.PUT) {
                sum.update(event.keyValue().key().unsafeArray());
                sum.update(event.keyValue().value().unsafeArray());
            }
        }
        return sum.getValue();
    }
}
