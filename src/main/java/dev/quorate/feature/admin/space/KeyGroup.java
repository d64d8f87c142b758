package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import java.util.List;

/**
 * Keys with the same prefix, or a single key.
 *
 * @param count number of keys
 * @param bytes size of the keys and their current values, estimated from a few of them
 * @param rewritten size of the values that they had before, estimated from their versions; compacted ones count too
 * @param leased whether most of them have a lease
 */
record KeyGroup(KeyRange range, long count, long bytes, long rewritten, boolean leased) {

    /** About how many bytes the database needs for a revision of a key, besides the key and its value. */
    private static final int OVERHEAD = 60;

    KeyGroup(KeyRange range, long count, long bytes) {
        this(range, count, bytes, 0, false);
    }

    /** @param some of the {@code count} keys in {@code range} */
    static KeyGroup of(KeyRange range, long count, List<KeyValue> some) {
        double share = some.isEmpty() ? 0 : count / (double) some.size();
        long bytes = some.stream().mapToLong(KeyGroup::size).sum();
        long rewritten = some.stream()
                .mapToLong(key -> (key.version() - 1) * (size(key) + OVERHEAD))
                .sum();
        long leased = some.stream().filter(key -> key.lease() != 0).count();
        return new KeyGroup(
                range, count, Math.round(bytes * share), Math.round(rewritten * share), 2 * leased > some.size());
    }

    /** With further keys, which stand only for themselves. */
    KeyGroup with(List<KeyValue> others) {
        KeyGroup more = of(range, others.size(), others);
        return new KeyGroup(range, count + more.count, bytes + more.bytes, rewritten + more.rewritten, leased);
    }

    private static long size(KeyValue key) {
        return (long) key.key().length() + key.value().length();
    }

    /** The common prefix of the keys. */
    Bytes prefix() {
        return range.key();
    }

    /** About what their current values take in the database. */
    long stored() {
        return bytes + count * OVERHEAD;
    }

    /** The same keys, called by a longer or shorter prefix. */
    KeyGroup named(Bytes prefix) {
        return new KeyGroup(KeyRange.prefix(prefix), count, bytes, rewritten, leased);
    }
}
