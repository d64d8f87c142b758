package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.Bytes;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds which entries of a history a compaction at its last revision keeps. Entries are numbered in the order they come. */
final class SurvivingEntries {

    private final long revision;
    private final Map<Bytes, Entry> last = new HashMap<>();
    private int count;

    private record Entry(int number, long lease) {}

    SurvivingEntries(long revision) {
        this.revision = revision;
    }

    /** A deletion at the last revision stays, so that the database still has that revision. */
    void add(Bytes key, long changed, boolean deleted, long lease) {
        int number = count;
        count = Math.incrementExact(count);
        if (deleted && changed < revision) {
            last.remove(key);
        } else {
            last.put(key, new Entry(number, lease));
        }
    }

    BitSet numbers() {
        BitSet numbers = new BitSet();
        last.values().forEach(entry -> numbers.set(entry.number()));
        return numbers;
    }

    /** The leases of the keys that survive. */
    Set<Long> leases() {
        return last.values().stream().map(Entry::lease).filter(id -> id != 0).collect(Collectors.toSet());
    }
}
