package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What a logged write does to the keys if etcd does not refuse it ({@code server/etcdserver/txn} of etcd). */
final class WriteEffect {
    private final KeyState state;
    private final long revision;
    private final @Nullable Map<Bytes, Long> guesses;
    private final List<FoundChange> changes = new ArrayList<>();
    /** The last of {@link #changes} for each key. */
    private final NavigableMap<Bytes, FoundChange> changed = new TreeMap<>();

    private boolean fails;
    private boolean mayFail;
    private boolean conditional;

    /**
     * @param revision the one that it would make
     * @param guesses null if the state is complete. Otherwise, a client is taken to know a key that is missing or in doubt. This has the
     *     last revision that one expected of each such key, because only one of them can have been right
     */
    WriteEffect(LoggedWrite write, KeyState state, long revision, @Nullable Map<Bytes, Long> guesses) {
        this.state = state;
        this.revision = revision;
        this.guesses = guesses;
        add(write);
    }

    /** etcd evaluates all conditions first, on the state before the request. Each operation then sees those before it. */
    private void add(LoggedWrite write) {
        switch (write) {
            case LoggedWrite.PutKey put -> put(put);
            case LoggedWrite.DeleteKeys delete -> delete(delete.range());
            case LoggedWrite.RevokeLease revoke ->
                state.keysOfLease(revoke.id()).forEach(this::delete);
            case LoggedWrite.Branches branches ->
                (branches.tests().stream().allMatch(this::holds) ? branches.success() : branches.failure())
                        .forEach(this::add);
            case LoggedWrite.ReadAtRevision _ -> mayFail = true;
            case LoggedWrite.GrantLease _ -> {}
        }
    }

    private void put(LoggedWrite.PutKey put) {
        FoundChange before = current(put.key());
        fails |= before == null && (put.keepsValue() || put.keepsLease());
        if (put.lease() != 0) {
            fails |= state.hasLease(put.lease()).equals(Optional.of(false))
                    && state.keysOfLease(put.lease()).isEmpty();
            mayFail |= state.hasLease(put.lease()).isEmpty()
                    && state.keysOfLease(put.lease()).isEmpty();
        }
        make(new FoundChange(
                revision,
                changes.size(),
                put.key(),
                before != null && put.keepsValue() ? before.value() : put.value(),
                before == null ? revision : before.created(),
                before == null ? 1 : before.version() + 1,
                before != null && put.keepsLease() ? before.lease() : put.lease(),
                null));
        conditional |= put.keepsValue() || put.keepsLease() || put.lease() != 0;
    }

    private void delete(KeyRange range) {
        NavigableSet<Bytes> keys = new TreeSet<>();
        state.in(range).forEach(found -> keys.add(found.key()));
        changed.tailMap(range.key(), true).keySet().stream()
                .takeWhile(range::contains)
                .forEach(keys::add);
        keys.forEach(this::delete);
    }

    private void delete(Bytes key) {
        if (current(key) != null) {
            make(FoundChange.deletion(revision, changes.size(), key));
        }
    }

    private void make(FoundChange change) {
        changes.add(change);
        changed.put(change.key(), change);
    }

    /** Null if it does not exist after the operations so far. */
    private @Nullable FoundChange current(Bytes key) {
        FoundChange own = changed.get(key);
        if (own == null) {
            return state.get(key);
        }
        return own.isDeletion() ? null : own;
    }

    private boolean holds(LoggedWrite.KeyTest test) {
        Collection<FoundChange> found = state.in(test.range());
        boolean holds = found.isEmpty() ? test.holdsFor(null) : found.stream().allMatch(test::holdsFor);
        boolean equality = test.result() == LoggedWrite.KeyTest.EQUAL;
        boolean byRevision = equality && test.target() == LoggedWrite.KeyTest.MODIFIED && test.number() != 0;
        conditional |= !(holds && byRevision && test.range().isSingle());
        Bytes key = test.range().key();
        if (guesses == null || !(found.isEmpty() || state.doubts().containsKey(key))) {
            return holds;
        }
        if (byRevision && test.number() > guesses.getOrDefault(key, 1L) && !isOutdated(test, found)) {
            guesses.put(key, test.number());
            return true;
        }
        return !byRevision
                && (holds || (equality && (test.number() != 0 || !test.value().isEmpty())));
    }

    /** Whether a page has a later entry of the key than the client knew of, as in a conflict between two clients. */
    private static boolean isOutdated(LoggedWrite.KeyTest test, Collection<FoundChange> found) {
        return found.stream().anyMatch(key -> key.doubt() != Doubt.GUESSED_REQUEST && key.revision() > test.number());
    }

    List<FoundChange> changes() {
        return fails ? List.of() : changes;
    }

    /** Whether it depends on something that is not followed, such as a lease from before the log. */
    boolean mayFail() {
        return mayFail;
    }

    /** Whether it would be the same if the state lacked compacted entries. */
    boolean isUnconditional() {
        return !conditional && !mayFail;
    }

    /** @param whole whether {@code found} are all entries of their revision */
    boolean agreesWith(List<FoundChange> found, boolean whole) {
        List<FoundChange> own = changes();
        return (!whole || own.size() == found.size())
                && found.stream()
                        .allMatch(change -> change.sub() < own.size()
                                && own.get(change.sub()).hasContentOf(change));
    }
}
