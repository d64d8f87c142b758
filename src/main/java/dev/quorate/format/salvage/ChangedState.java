package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys and leases that some writes have changed. They would be different if etcd had refused one of those writes. */
final class ChangedState {
    private final NavigableSet<Bytes> keys = new TreeSet<>();
    private final Set<Long> leases = new HashSet<>();

    /** @param before the entry that {@code change} replaces */
    void add(FoundChange change, @Nullable FoundChange before) {
        keys.add(change.key());
        leases.add(change.lease());
        if (before != null) {
            leases.add(before.lease());
        }
    }

    void addLeaseOf(LoggedWrite write) {
        if (write instanceof LoggedWrite.RevokeLease revoke) {
            leases.add(revoke.id());
        }
    }

    /** Whether it depends on them whether {@code write} changes a key. */
    boolean mayAffect(LoggedWrite write) {
        return write.mayChangeKeys()
                && (write.conditions().anyMatch(test -> hasKeyIn(test.range()))
                        || write.parts().anyMatch(this::isUsedBy));
    }

    private boolean isUsedBy(LoggedWrite operation) {
        return switch (operation) {
            case LoggedWrite.PutKey put ->
                ((put.keepsValue() || put.keepsLease()) && keys.contains(put.key()))
                        || (put.lease() != 0 && leases.contains(put.lease()));
            case LoggedWrite.DeleteKeys delete -> hasKeyIn(delete.range());
            case LoggedWrite.RevokeLease revoke -> leases.contains(revoke.id());
            default -> false;
        };
    }

    private boolean hasKeyIn(KeyRange range) {
        Bytes first = keys.ceiling(range.key());
        return first != null && range.contains(first);
    }
}
