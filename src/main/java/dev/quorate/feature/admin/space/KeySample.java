package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Estimates which keys take the most space without reading all of them. It needs a few hundred small reads at most, however
 * many keys there are, and any member can answer them.
 *
 * @param groups the largest groups by estimated size, largest first
 * @param rewritten the keys of the sample that were written most often since they were created
 */
record KeySample(List<KeyGroup> groups, List<KeyValue> rewritten) {

    /** The sample if the keys cannot be read. */
    static final KeySample NONE = new KeySample(List.of(), List.of());

    private static final int SHOWN = 5;
    private static final int MOST_GROUPS = 50;
    private static final int KEYS_OF_GROUP = 1_000;

    /** A group with at least this share of the data is split into smaller groups. */
    private static final double DOMINANT = 0.8;

    private static final int MOST_LEVELS = 5;

    KeySample {
        groups = List.copyOf(groups);
        rewritten = List.copyOf(rewritten);
    }

    static KeySample of(EtcdClient client) {
        PrefixSizes all = new PrefixSizes(client.keys());
        List<KeyGroup> groups = all.below(Bytes.EMPTY, MOST_GROUPS);
        for (int level = 1; level < MOST_LEVELS; level++) {
            Optional<KeyGroup> dominant = dominant(groups);
            if (dominant.isEmpty()) {
                break;
            }
            groups = all.below(dominant.get().prefix(), MOST_GROUPS);
        }
        List<KeyGroup> largest = groups.stream()
                .sorted(Comparator.comparingLong(KeyGroup::bytes).reversed())
                .limit(SHOWN)
                .toList();
        return new KeySample(largest, rewritten(all, largest));
    }

    private static Optional<KeyGroup> dominant(List<KeyGroup> groups) {
        long all = groups.stream().mapToLong(KeyGroup::bytes).sum();
        return groups.stream()
                .filter(group -> group.count() > 1 && group.bytes() >= DOMINANT * all)
                .findFirst();
    }

    private static List<KeyValue> rewritten(PrefixSizes all, List<KeyGroup> groups) {
        return groups.stream()
                .flatMap(group -> all.read(group.range(), KEYS_OF_GROUP, true).keyValues().stream())
                .filter(key -> key.version() > 1)
                .sorted(Comparator.comparingLong(KeyValue::version).reversed())
                .limit(SHOWN)
                .toList();
    }
}
