package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two states of the same range, in key order. Can be iterated only once. Both states are read page
 * by page, so that memory use stays low.
 */
public final class KeyChanges implements Iterable<KeyChange>, AutoCloseable {

    private final RangePages before;
    private final RangePages after;
    private final boolean deletions;
    private final boolean keepsLeases;

    /** Both states must be in byte order of their keys. */
    public KeyChanges(RangePages before, RangePages after) {
        this(before, after, true, false);
    }

    private KeyChanges(RangePages before, RangePages after, boolean deletions, boolean keepsLeases) {
        this.keepsLeases = keepsLeases;
        this.before = before;
        this.after = after;
        this.deletions = deletions;
    }

    /** Opens the same changes several times: once to show them, and once to write them. */
    @FunctionalInterface
    public interface Source {
        KeyChanges open();

        /** The same changes without deletions: keys that are only in the state before are kept. */
        default Source withoutDeletions() {
            return () -> {
                KeyChanges all = open();
                return new KeyChanges(all.before, all.after, false, all.keepsLeases);
            };
        }

        /** The same changes, except that a key that exists keeps its lease. */
        default Source keepingLeases() {
            return () -> {
                KeyChanges all = open();
                return new KeyChanges(all.before, all.after, all.deletions, true);
            };
        }
    }

    /** The changes from the state of {@code range} at the time of this call to {@code after}. */
    public static Source fromNow(Keys keys, KeyRange range, Supplier<RangePages> after) {
        long now =
                keys.range(RangeRequest.of(range).withCountOnly(true)).header().revision();
        return () -> open(keys, range, now, after);
    }

    /** The changes of {@code range} from revision {@code before} to revision {@code after}. */
    public static Source between(Keys keys, KeyRange range, long before, long after) {
        return () -> open(keys, range, before, () -> at(keys, range, after));
    }

    private static KeyChanges open(Keys keys, KeyRange range, long before, Supplier<RangePages> after) {
        return of(() -> at(keys, range, before), after);
    }

    /** Opens both states, and leaves neither open if one fails. */
    public static KeyChanges of(Supplier<RangePages> before, Supplier<RangePages> after) {
        RangePages first = before.get();
        try {
            return new KeyChanges(first, after.get());
        } catch (RuntimeException e) {
            first.close();
            throw e;
        }
    }

    /** The keys of {@code range} at {@code revision}; 0 is the current revision. */
    public static RangePages at(Keys keys, KeyRange range, long revision) {
        return keys.pages(RangeRequest.of(range).withRevision(revision));
    }

    @Override
    public Iterator<KeyChange> iterator() {
        return new Merge(before.keyValues().iterator(), after.keyValues().iterator());
    }

    @Override
    public void close() {
        try (before) {
            after.close();
        }
    }

    /** Compares two sorted lists of keys. */
    private final class Merge implements Iterator<KeyChange> {
        private final Iterator<KeyValue> before;
        private final Iterator<KeyValue> after;
        private @Nullable KeyValue left;
        private @Nullable KeyValue right;
        private @Nullable KeyChange next;

        Merge(Iterator<KeyValue> before, Iterator<KeyValue> after) {
            this.before = before;
            this.after = after;
            this.left = next(before);
            this.right = next(after);
        }

        private static @Nullable KeyValue next(Iterator<KeyValue> keys) {
            return keys.hasNext() ? keys.next() : null;
        }

        @Override
        public boolean hasNext() {
            while (next == null && (left != null || right != null)) {
                KeyChange found = step(left, right);
                KeyChange change = keepsLeases ? found.keepingLease() : found;
                boolean wanted =
                        !change.isNone() && (deletions || change.after().isPresent());
                next = wanted ? change : null;
            }
            return next != null;
        }

        private KeyChange step(@Nullable KeyValue one, @Nullable KeyValue other) {
            int order = order(one, other);
            if (order <= 0) {
                left = next(before);
            }
            if (order >= 0) {
                right = next(after);
            }
            return new KeyChange(
                    Optional.ofNullable(order <= 0 ? one : null), Optional.ofNullable(order >= 0 ? other : null));
        }

        private static int order(@Nullable KeyValue one, @Nullable KeyValue other) {
            if (one == null) {
                return 1;
            }
            return other == null ? -1 : one.key().compareTo(other.key());
        }

        @Override
        public KeyChange next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            KeyChange found = next;
            next = null;
            return found;
        }
    }
}
