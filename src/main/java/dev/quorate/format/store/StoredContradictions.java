package dev.quorate.format.store;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.kernel.output.Quoting;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds parts of a database that are each valid, but cannot be of the same commit. etcd starts with such a database and passes it on to
 * snapshots and new members, so a contradiction alone must not prevent a restore.
 */
public final class StoredContradictions {

    private final StoredClusterReader access = new StoredClusterReader();
    private final Set<Long> leases = new HashSet<>();

    /** The state of a key is the place of its lease in {@link #attached}. */
    private final LiveKeys leased = new LiveKeys();

    private long[] attached = new long[16];
    private int lastAttached;

    /** The first revision that deletes or replaces a key. */
    private long firstRemoval = Long.MAX_VALUE;

    private long compacted;

    StoredContradictions() {}

    void bucket(Slice name) {
        access.bucket(name);
    }

    /** Takes a readable entry of any bucket but {@code key}. */
    void entry(String bucket, Slice key, Slice value) throws DamagedException {
        if (bucket.startsWith("auth")) {
            access.entry(key, value);
        } else if (bucket.equals("lease")) {
            leases.add(key.number());
        } else if (bucket.equals("meta") && key.is("finishedCompactRev")) {
            compacted = value.number();
        }
    }

    /** @param replaces whether the key exists before it */
    void change(StoredChange change, boolean replaces) {
        if (replaces || change.deletion()) {
            firstRemoval = Math.min(firstRemoval, change.revision());
        }
        if (change.lease() != 0) {
            leased.change(change.key(), placeOf(change.lease()));
        } else if (replaces && leased.count() > 0) {
            leased.change(change.key(), LiveKeys.ABSENT);
        }
    }

    private int placeOf(long lease) {
        if (attached[lastAttached] != lease) {
            lastAttached++;
            attached = lastAttached < attached.length ? attached : Arrays.copyOf(attached, 2 * lastAttached);
            attached[lastAttached] = lease;
        }
        return lastAttached;
    }

    public boolean hasLease(long id) {
        return leases.contains(id);
    }

    /** The leases that keys have, but the database has not. etcd removes a lease and its keys in one commit. */
    public LongStream missingLeases() {
        return leased.states().mapToLong(place -> attached[place]).filter(id -> !hasLease(id));
    }

    /** Only a finished compaction counts, and it may keep a deletion at its own revision. */
    public Optional<String> ofCompaction() {
        return firstRemoval < compacted
                ? Optional.of(
                        "still has history that its compaction at revision %d removed, so deleted keys may be back"
                                .formatted(compacted))
                : Optional.empty();
    }

    /** Continues a sentence that begins with the database's name; empty if there is none. */
    public Optional<String> first() {
        return ofCompaction()
                .or(() -> missingLeases()
                        .mapToObj("lacks the lease %016x, so the keys of that lease never expire"::formatted)
                        .findFirst())
                .or(this::ofAccess);
    }

    private Optional<String> ofAccess() {
        StoredCluster cluster = access.cluster();
        if (cluster.authentication() && !cluster.isAdministrator(StoredCluster.ROOT)) {
            return Optional.of("has authentication enabled, but no user root with the role root");
        }
        return cluster.missingRoles()
                .map(role -> "lacks the role %s, which a user has".formatted(Quoting.of(role)))
                .findFirst();
    }
}
