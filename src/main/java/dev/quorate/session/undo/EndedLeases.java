package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Leases;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of a key whose lease no longer exists. Without a lease it would never expire, so a lock would be held forever. It is
 * therefore skipped, unless the operator wants it as a permanent key.
 */
final class EndedLeases {
    private final Leases leases;
    private final boolean permanent;
    private @Nullable Set<Long> living;

    EndedLeases(Leases leases, boolean permanent) {
        this.leases = leases;
        this.permanent = permanent;
    }

    /** The change to make instead of {@code change}; empty if there is none. */
    Optional<KeyChange> applyTo(KeyChange change) {
        if (!affects(change)) {
            return Optional.of(change);
        }
        return permanent ? Optional.of(change.withLease(0)).filter(written -> !written.isNone()) : Optional.empty();
    }

    boolean skips(KeyChange change) {
        return !permanent && affects(change);
    }

    /** The leases are listed once, so that what is written is what was shown. */
    private boolean affects(KeyChange change) {
        long lease = change.after().map(KeyValue::lease).orElse(0L);
        if (lease == 0) {
            return false;
        }
        if (living == null) {
            living = Set.copyOf(leases.list().ids());
        }
        return !living.contains(lease);
    }
}
