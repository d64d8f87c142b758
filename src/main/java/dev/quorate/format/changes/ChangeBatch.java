package dev.quorate.format.changes;

import java.util.List;
import java.util.Map;

/**
 * What the follower writes at once. Without revisions it is a heartbeat.
 *
 * @param position after these revisions
 * @param leases the TTL in seconds with which each lease was granted, by its ID; for keys of this batch or of earlier ones
 */
public record ChangeBatch(BackupPosition position, List<SavedRevision> revisions, Map<Long, Long> leases) {

    public boolean isHeartbeat() {
        return revisions.isEmpty() && leases.isEmpty();
    }
}
