package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.WatchEvent;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Asks for the TTL of each lease that a key is put with, which a watch does not report. */
final class LeaseTimes {

    private static final int MAX_LEASES = 20_000;

    private final Leases leases;
    private final BlockingQueue<Long> unknown = new ArrayBlockingQueue<>(MAX_LEASES);
    private final SequencedSet<Long> asked = new LinkedHashSet<>();
    private final Queue<Long> listed = new ArrayDeque<>();
    private final AtomicBoolean missed = new AtomicBoolean();
    private Map<Long, Long> found = new HashMap<>();

    LeaseTimes(Leases leases) {
        this.leases = leases;
    }

    /** If too many are waiting, all leases of the cluster are asked for when the queue is empty again. */
    void notice(List<WatchEvent> events) {
        for (WatchEvent event : events) {
            long id = event.keyValue().lease();
            if (id != 0 && (asked.contains(id) || unknown.offer(id))) {
                asked.addLast(id);
            } else if (id != 0) {
                askForAll();
            }
            if (asked.size() > MAX_LEASES) {
                asked.removeFirst();
            }
        }
    }

    void askForAll() {
        missed.set(true);
    }

    /** Asks for the next lease, or waits a moment if there is none. New leases come first, because they may end soon. */
    void askNext() throws InterruptedException {
        if (unknown.isEmpty() && listed.isEmpty() && missed.getAndSet(false)) {
            listed.addAll(leases.list().ids());
        }
        Long id = unknown.isEmpty() && !listed.isEmpty() ? listed.poll() : unknown.poll(1, TimeUnit.SECONDS);
        if (id == null) {
            return;
        }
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
