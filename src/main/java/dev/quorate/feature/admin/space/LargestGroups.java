package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Finds the prefixes that weigh most. A prefix is split only if a few of its parts explain it: 300 small keys are named by
 * their prefix, and {@code /registry/} by {@code /registry/events/}.
 */
final class LargestGroups {

    private static final int SHOWN = 5;
    private static final int MOST_GROUPS = 50;
    private static final int MOST_LEVELS = 5;

    /** Only a group with at least this share of the weight is split. */
    private static final double DOMINANT = 0.5;

    private static final double NOTABLE = 0.05;

    private final PrefixSizes sizes;
    private final Map<Bytes, List<KeyGroup>> parts = new HashMap<>();

    LargestGroups(PrefixSizes sizes) {
        this.sizes = sizes;
    }

    /** The heaviest first. Those without weight are left out. */
    List<KeyGroup> by(ToLongFunction<KeyGroup> weight) {
        List<KeyGroup> groups = sorted(parts(Bytes.EMPTY), weight);
        for (int level = 1; level < MOST_LEVELS && !groups.isEmpty(); level++) {
            KeyGroup first = groups.getFirst();
            if (!isDirectory(first) || weight.applyAsLong(first) < DOMINANT * sum(groups, weight)) {
                break;
            }
            List<KeyGroup> telling = telling(sorted(parts(first.prefix()), weight), weight);
            if (telling.isEmpty()) {
                break;
            }
            groups = sorted(
                    Stream.concat(groups.stream().skip(1), telling.stream()).toList(), weight);
        }
        return groups.stream().limit(SHOWN).toList();
    }

    /** About what all keys take in the database. */
    long stored() {
        return sum(parts(Bytes.EMPTY), KeyGroup::stored);
    }

    /** The notable ones of {@code parts}, if a few directories or one key have half of the weight; otherwise none. */
    private static List<KeyGroup> telling(List<KeyGroup> parts, ToLongFunction<KeyGroup> weight) {
        long all = sum(parts, weight);
        List<KeyGroup> few = parts.stream()
                .filter(part ->
                        isDirectory(part) || (part.range().isSingle() && weight.applyAsLong(part) > DOMINANT * all))
                .limit(SHOWN)
                .toList();
        if (sum(few, weight) <= DOMINANT * all) {
            return List.of();
        }
        return parts.stream()
                .filter(part -> few.contains(part) || weight.applyAsLong(part) > NOTABLE * all)
                .toList();
    }

    private static boolean isDirectory(KeyGroup group) {
        byte[] prefix = group.prefix().unsafeArray();
        return !group.range().isSingle() && prefix[prefix.length - 1] == '/';
    }

    private static long sum(List<KeyGroup> groups, ToLongFunction<KeyGroup> weight) {
        return groups.stream().mapToLong(weight).sum();
    }

    private static List<KeyGroup> sorted(List<KeyGroup> groups, ToLongFunction<KeyGroup> weight) {
        return groups.stream()
                .filter(group -> weight.applyAsLong(group) > 0)
                .sorted(Comparator.comparingLong(weight).reversed())
                .toList();
    }

    /** All keys below {@code base}, in groups. If there are too many groups, they are merged by their first letter. */
    private List<KeyGroup> parts(Bytes base) {
        return parts.computeIfAbsent(base, _ -> {
            List<KeyGroup> groups = sizes.below(base, MOST_GROUPS);
            return groups.size() < MOST_GROUPS ? groups : byLetter(base);
        });
    }

    /** Only the largest letters are looked at more closely. */
    private List<KeyGroup> byLetter(Bytes base) {
        List<KeyGroup> letters = sorted(sizes.byNextByte(base), group -> group.stored() + group.rewritten());
        List<KeyGroup> groups = new ArrayList<>();
        for (KeyGroup letter : letters.subList(0, Math.min(SHOWN, letters.size()))) {
            List<KeyGroup> within =
                    letter.range().isSingle() ? List.of(letter) : sizes.below(base, letter, MOST_GROUPS);
            groups.addAll(within.size() < MOST_GROUPS ? within : List.of(sizes.narrowed(letter)));
        }
        letters.stream().skip(SHOWN).forEach(groups::add);
        return groups;
    }
}
