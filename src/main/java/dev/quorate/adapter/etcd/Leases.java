package dev.quorate.adapter.etcd;

import java.util.List;
import java.util.function.Predicate;

/** Leases. Ids are unsigned 64-bit numbers, shown in hexadecimal. TTLs are in seconds. */
public interface Leases {

    /** @param id the requested id, 0 to let etcd choose one */
    Granted grant(long ttl, long id);

    ResponseHeader revoke(long id);

    TimeToLive timeToLive(long id, boolean keys);

    LeaseList list();

    /** Renews the lease once; a TTL of 0 in the answer means that the lease no longer exists. */
    KeptAlive keepAliveOnce(long id);

    /**
     * Renews the lease at intervals of a third of its TTL, until {@code listener} returns false, the lease no longer exists
     * (reported as a TTL of 0) or the thread is interrupted. After the first renewal, it outlasts outages shorter than the TTL.
     */
    void keepAlive(long id, Predicate<KeptAlive> listener) throws InterruptedException;

    record Granted(ResponseHeader header, long id, long ttl) {}

    record KeptAlive(ResponseHeader header, long id, long ttl) {}

    /** @param ttl seconds left, −1 if the lease does not exist; @param keys attached to the lease, if requested */
    record TimeToLive(ResponseHeader header, long id, long ttl, long grantedTtl, List<Bytes> keys) {
        public TimeToLive {
            keys = List.copyOf(keys);
        }
    }

    record LeaseList(ResponseHeader header, List<Long> ids) {
        public LeaseList {
            ids = List.copyOf(ids);
        }
    }
}
