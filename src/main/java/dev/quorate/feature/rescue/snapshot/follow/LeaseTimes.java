package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.WatchEvent;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Asks for the TTL of each lease that a key is put with, which a watch does not report. */
final class LeaseTimes {

    private static final int MOST_LEASES = 20_000;

    private final Leases leases;
    private final BlockingQueue<Long> unknown = new ArrayBlockingQueue<>(MOST_LEASES);
    private final SequencedSet<Long> asked = new LinkedHashSet<>();
    private Map<Long, Long> found = new HashMap<>();

    LeaseTimes(Leases leases) {
        this.leases = leases;
    }

    /** If too many are waiting, a lease is left out until its next key. */
    void notice(List<WatchEvent> events) {
        for (WatchEvent event : events) {
            long id = event.keyValue().lease();
            if (id != 0 && (asked.contains(id) || unknown.offer(id))) {
                asked.addLast(id);
            }
            if (asked.size() > MOST_LEASES) {
                asked.removeFirst();
            }
        }
    }

    /** Waits for a new lease, and asks for it. */
    void askNext() throws InterruptedException {
        long id = unknown.take();
        long ttl = leases.timeToLive(id, false).grantedTtl();
        if (ttl > 0) {
            add(id, ttl);
        }
    }

    private synchronized void add(long id, long ttl) {
        found.put(id, ttl);
    }

    /** Removes the TTLs that have been found, by the ID of their lease. */
    synchronized Map<Long, Long> take() {
        Map<Long, Long> taken = found;
        found = new HashMap<>();
        return taken;
    }
}
