package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Groups the keys of a cluster by their prefixes. Each group takes a few small reads, however large it is. */
record PrefixSizes(KeyPartition keys) {

    private static final int VALUES_OF_GROUP = 5;

    /** Of small values, this many are read, because the first few say little about the rest. */
    private static final int SMALL_VALUES_OF_GROUP = 100;

    private static final int SMALL_BYTES = 10_000;
    private static final int MAX_AT_ONCE = 32;
    private static final int MAX_LISTED = 1_000;

    /** For the current keys that begin with {@code prefix}. */
    static PrefixSizes of(Keys keys, Bytes prefix) throws InterruptedException {
        return new PrefixSizes(KeyPartition.of(keys, KeyRange.prefix(prefix), 0));
    }

    /** The first {@code max} groups below {@code base}, each up to a slash, in key order. */
    List<KeyGroup> below(Bytes base, int max) {
        return within(KeyRange.prefix(base), key -> range(key, base.length()), max);
    }

    /** Like {@link #below}, for those keys below {@code base} that are in {@code part}. */
    List<KeyGroup> below(Bytes base, KeyGroup part, int max) {
        return within(part.range(), key -> range(key, base.length()), max);
    }

    /** The keys below {@code base}, grouped by the byte after it. A slash at the beginning of a key does not count. */
    List<KeyGroup> byNextByte(Bytes base) {
        return within(
                KeyRange.prefix(base),
                key -> {
                    int length = base.length() + (base.isEmpty() && key.unsafeArray()[0] == '/' ? 2 : 1);
                    return key.length() < length ? KeyRange.single(key) : KeyRange.prefix(first(length, key));
                },
                Integer.MAX_VALUE);
    }

    /** Single keys that follow each other are read several at a time. */
    private List<KeyGroup> within(KeyRange whole, Function<Bytes, KeyRange> rangeOf, int max) {
        List<KeyGroup> groups = new ArrayList<>();
        KeyRange left = whole;
        int atOnce = 1;
        while (groups.size() < max) {
            List<KeyValue> next = keys.first(left, Math.min(atOnce, max - groups.size()), false);
            if (next.isEmpty()) {
                break;
            }
            List<KeyGroup> singles = next.stream()
                    .takeWhile(key -> rangeOf.apply(key.key()).isSingle())
                    .map(key -> KeyGroup.of(KeyRange.single(key.key()), 1, List.of(key)))
                    .toList();
            groups.addAll(singles);
            atOnce = Math.min(MAX_AT_ONCE, singles.size() == next.size() ? 2 * atOnce : 1);
            if (singles.size() < next.size()) {
                groups.add(group(rangeOf.apply(next.get(singles.size()).key())));
            }
            if (groups.getLast().range().end().equals(whole.end())) {
                break;
            }
            left = after(groups.getLast(), whole);
        }
        return groups;
    }

    /** {@code group} under the longest prefix that its keys share, without digits at its end. */
    KeyGroup narrowed(KeyGroup group) {
        List<KeyValue> some = keys.first(group.range(), 1, true);
        if (some.isEmpty() || group.range().isSingle()) {
            return group;
        }
        Bytes key = some.getFirst().key();
        int shared = group.prefix().length();
        int maxLength = key.length();
        while (shared < maxLength) {
            int middle = (shared + maxLength + 1) / 2;
            if (keys.count(KeyRange.prefix(first(middle, key))) >= group.count()) {
                shared = middle;
            } else {
                maxLength = middle - 1;
            }
        }
        while (shared > group.prefix().length() && Character.isDigit(key.unsafeArray()[shared - 1])) {
            shared--;
        }
        return group.named(first(shared, key));
    }

    private static Bytes first(int length, Bytes key) {
        return Bytes.wrap(Arrays.copyOf(key.unsafeArray(), length));
    }

    /** The keys below {@code base} that follow {@code last} as one group; empty if there are none. */
    Optional<KeyGroup> rest(Bytes base, KeyGroup last) {
        return Optional.of(group(after(last, KeyRange.prefix(base)))).filter(group -> group.count() > 0);
    }

    private static KeyRange after(KeyGroup group, KeyRange whole) {
        KeyRange range = group.range();
        return KeyRange.between(range.isSingle() ? KeyRange.after(range.key()) : range.end(), whole.end());
    }

    /** Counts the keys in {@code range}, and estimates their size from a few values. */
    KeyGroup group(KeyRange range) {
        List<KeyValue> some = keys.first(range, VALUES_OF_GROUP, false);
        if (some.size() < VALUES_OF_GROUP) {
            return KeyGroup.of(range, some.size(), some);
        }
        long count = keys.count(range);
        KeyGroup group = KeyGroup.of(range, count, some);
        if (count <= VALUES_OF_GROUP || group.bytes() > SMALL_BYTES * count) {
            return group;
        }
        List<KeyValue> sample = keys.first(range, SMALL_VALUES_OF_GROUP, false);
        List<KeyValue> busy = count > sample.size() && count <= MAX_LISTED ? busierThan(sample, range) : List.of();
        return KeyGroup.of(range, count - busy.size(), sample).with(busy);
    }

    /** One key that is rewritten again and again can fill a database, and is unlike its neighbours. */
    private List<KeyValue> busierThan(List<KeyValue> sample, KeyRange range) {
        long usual = sample.stream().mapToLong(KeyValue::version).max().orElse(1);
        return keys.first(range, MAX_LISTED, true).stream()
                .filter(key -> key.version() > 2 * usual)
                .sorted(Comparator.comparingLong(KeyValue::version).reversed())
                .limit(VALUES_OF_GROUP)
                .flatMap(key -> keys.first(KeyRange.single(key.key()), 1, false).stream())
                .toList();
    }

    /**
     * The keys that are the same as {@code key} up to the first slash after index {@code from}, or {@code key} alone if
     * there is none. A key that ends with that slash belongs to those that continue after it.
     */
    private static KeyRange range(Bytes key, int from) {
        byte[] bytes = key.unsafeArray();
        for (int end = from + 1; end < bytes.length; end++) {
            if (bytes[end] == '/') {
                return KeyRange.prefix(Bytes.wrap(Arrays.copyOf(bytes, end + 1)));
            }
        }
        return KeyRange.single(key);
    }
}
