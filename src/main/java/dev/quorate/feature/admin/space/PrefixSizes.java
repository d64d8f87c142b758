package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Groups the keys of a cluster by their prefixes up to a slash. Each group takes two small reads, however large it is. */
record PrefixSizes(Keys keys) {

    private static final int VALUES_OF_GROUP = 5;

    /** The first {@code most} groups below {@code base}, in key order. */
    List<KeyGroup> below(Bytes base, int most) {
        List<KeyGroup> groups = new ArrayList<>();
        KeyRange left = KeyRange.prefix(base);
        while (groups.size() < most) {
            List<KeyValue> first = read(left, 1, true).keyValues();
            if (first.isEmpty()) {
                break;
            }
            KeyGroup group = group(range(first.getFirst().key(), base.length()));
            groups.add(group);
            left = after(group, left);
        }
        return groups;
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
        RangeResponse some = read(range, VALUES_OF_GROUP, false);
        double average = some.keyValues().stream()
                .mapToInt(each -> each.key().length() + each.value().length())
                .average()
                .orElse(0);
        return new KeyGroup(range, some.count(), Math.round(average * some.count()));
    }

    RangeResponse read(KeyRange range, int limit, boolean keysOnly) {
        return keys.range(
                RangeRequest.of(range).withLimit(limit).withKeysOnly(keysOnly).withSerializable(true));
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
