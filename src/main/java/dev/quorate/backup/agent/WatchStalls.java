package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.WatchRequest;

/**
 * Counts how often the watch has stalled after the same revision. The usual cause is a deletion of very many keys: etcd needs
 * minutes to divide it into fragments. So the second attempt accepts it in one large answer, and there is no third.
 */
final class WatchStalls {
    private long revision;
    private int count;

    void add(long after) {
        count = after == revision ? count + 1 : 1;
        revision = after;
    }

    /** @throws GapException if the watch has stalled twice after {@code saved} */
    WatchRequest requestFrom(long saved) {
        int stalls = saved == revision ? count : 0;
        if (stalls > 1) {
            count = 0;
            throw new GapException("etcd did not deliver revision " + (saved + 1) + " in two attempts");
        }
        WatchRequest request = new WatchRequest(KeyRange.all(), saved, false, false);
        return stalls == 0 ? request.inBackground() : request;
    }
}
