package dev.quorate.adapter.etcd;

import java.util.List;

/**
 * @param created whether this answer confirms the start of the watch
 * @param canceled whether etcd ended the watch
 * @param compactRevision the oldest revision etcd still has if the watch requested an older one, else 0
 * @param cancelReason why etcd ended the watch, or empty
 */
public record WatchResponse(
        ResponseHeader header,
        List<WatchEvent> events,
        boolean created,
        boolean canceled,
        long compactRevision,
        String cancelReason) {
    public WatchResponse {
        events = List.copyOf(events);
    }
}
