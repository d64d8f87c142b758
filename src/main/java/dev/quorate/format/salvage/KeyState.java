package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys and leases of a database while its history is followed. */
final class KeyState {
    private final NavigableMap<Bytes, FoundChange> keys = new TreeMap<>();
    private final Map<Long, NavigableSet<Bytes>> leased = new HashMap<>();

    /** Also of keys that are absent, but may exist. */
    private final NavigableMap<Bytes, Doubt> doubts = new TreeMap<>();

    /** Whether each lease that the log has granted or revoked so far exists. */
    private final Map<Long, Boolean> leases = new HashMap<>();

    private final LongPredicate lackedLease;

    /** @param lackedLease whether a lease is known not to have existed when the log began */
    KeyState(LongPredicate lackedLease) {
        this.lackedLease = lackedLease;
    }

    /** Returns the entry that it replaces. */
    @Nullable
    FoundChange apply(FoundChange change) {
        Bytes key = change.key();
        if (key.isEmpty()) {
            return null;
        }
        FoundChange before = change.isDeletion() ? keys.remove(key) : keys.put(key, change);
        if (before != null && before.lease() != 0) {
            keysOfLease(before.lease()).remove(key);
        }
        if (change.lease() != 0) {
            keysOfLease(change.lease()).add(key);
        }
        Doubt doubt = change.doubt();
        if (doubt == null || (change.isDeletion() && doubt != Doubt.GUESSED_REQUEST)) {
            doubts.remove(key);
        } else {
            doubts.put(key, doubt);
        }
        return before;
    }

    void noteLease(LoggedWrite write) {
        if (write instanceof LoggedWrite.GrantLease grant) {
            leases.put(grant.id(), true);
        } else if (write instanceof LoggedWrite.RevokeLease revoke) {
            leases.put(revoke.id(), false);
        }
    }

    /** Empty if it is not known. */
    Optional<Boolean> hasLease(long id) {
        return leases.containsKey(id) || !lackedLease.test(id)
                ? Optional.ofNullable(leases.get(id))
                : Optional.of(false);
    }

    NavigableSet<Bytes> keysOfLease(long id) {
        return leased.computeIfAbsent(id, _ -> new TreeSet<>());
    }

    @Nullable
    FoundChange get(Bytes key) {
        return keys.get(key);
    }

    Collection<FoundChange> in(KeyRange range) {
        if (range.isSingle()) {
            FoundChange found = keys.get(range.key());
            return found == null ? List.of() : List.of(found);
        }
        return keys.tailMap(range.key(), true).values().stream()
                .takeWhile(change -> range.contains(change.key()))
                .toList();
    }

    /** The keys that {@code write} can change, whichever branch it takes. */
    Stream<Bytes> reachOf(LoggedWrite write) {
        return write.parts().flatMap(part -> switch (part) {
            case LoggedWrite.PutKey put -> Stream.of(put.key());
            case LoggedWrite.DeleteKeys delete -> in(delete.range()).stream().map(FoundChange::key);
            case LoggedWrite.RevokeLease revoke -> keysOfLease(revoke.id()).stream();
            default -> Stream.empty();
        });
    }

    Collection<FoundChange> all() {
        return keys.values();
    }

    NavigableMap<Bytes, Doubt> doubts() {
        return doubts;
    }
}
