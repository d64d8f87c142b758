package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.step.member.ProveWrites;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Estimates which keys take the most space without reading all of them. The number of reads does not grow with the number of
 * keys, and any member can answer them.
 *
 * @param groups the largest groups by estimated size, largest first
 * @param rewritten the keys of the sample that were written most often since they were created
 * @param stored about what all current keys take in the database
 * @param maxHistory the group with the most old revisions, if one is known
 */
record KeySample(List<KeyGroup> groups, List<KeyValue> rewritten, long stored, Optional<KeyGroup> maxHistory) {

    /** The sample if the keys cannot be read. */
    static final KeySample NONE = new KeySample(List.of(), List.of(), Long.MAX_VALUE, Optional.empty());

    private static final int SHOWN = 5;
    private static final int KEYS_OF_GROUP = 1_000;

    KeySample {
        groups = List.copyOf(groups);
        rewritten = List.copyOf(rewritten);
    }

    /** @param hasMuchHistory given the size of the current keys, whether it is worth searching old revisions for deleted keys */
    static KeySample of(Keys keys, LongPredicate hasMuchHistory) throws InterruptedException {
        PrefixSizes now = PrefixSizes.of(keys, Bytes.EMPTY);
        LargestGroups largest = new LargestGroups(now);
        List<KeyGroup> groups = largest.by(KeyGroup::stored);
        List<KeyGroup> busiest = largest.by(KeyGroup::rewritten);
        Optional<KeyGroup> deleted =
                hasMuchHistory.test(largest.stored()) ? deletedIfReadable(keys, now) : Optional.empty();
        Optional<KeyGroup> maxHistory =
                Stream.concat(busiest.stream(), deleted.stream()).max(Comparator.comparingLong(KeyGroup::rewritten));
        return new KeySample(groups, rewritten(now, busiest), largest.stored(), maxHistory);
    }

    private static List<KeyValue> rewritten(PrefixSizes all, List<KeyGroup> groups) {
        return groups.stream()
                .flatMap(group -> all.keys().first(group.range(), KEYS_OF_GROUP, true).stream())
                .filter(key -> key.version() > 1)
                .sorted(Comparator.comparingLong(KeyValue::version).reversed())
                .limit(SHOWN)
                .toList();
    }

    /** An old revision may be compacted while it is read, and a member that lags does not have the newest. */
    private static Optional<KeyGroup> deletedIfReadable(Keys keys, PrefixSizes now) throws InterruptedException {
        try {
            return deleted(keys, now);
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    /** The group that has lost most since the revision with the most keys, with the size of what it has lost as rewritten. */
    private static Optional<KeyGroup> deleted(Keys keys, PrefixSizes now) throws InterruptedException {
        OptionalLong fullest = fullest(keys);
        if (fullest.isEmpty()) {
            return Optional.empty();
        }
        var earlier = new PrefixSizes(KeyPartition.of(keys, KeyRange.all(), fullest.getAsLong()));
        Map<KeyRange, Long> counts = new HashMap<>();
        ToLongFunction<KeyGroup> lost = then -> then.stored()
                / Math.max(1, then.count())
                * (then.count() - counts.computeIfAbsent(then.range(), now.keys()::count));
        return new LargestGroups(earlier)
                .by(lost).stream()
                        .filter(then -> !then.prefix().startsWith(Bytes.of(ProveWrites.PREFIX)))
                        .findFirst()
                        .map(then -> new KeyGroup(
                                then.range(), then.count(), then.bytes(), lost.applyAsLong(then), then.leased()));
    }

    /** Of the revisions 1, 2, 4 and so on before the newest, that with the most keys, if it has more than there are now. */
    private static OptionalLong fullest(Keys keys) {
        RangeRequest counting =
                RangeRequest.of(KeyRange.all()).withCountOnly(true).withSerializable(true);
        RangeResponse newest = keys.range(counting);
        OptionalLong fullest = OptionalLong.empty();
        long max = newest.count();
        try {
            for (long back = 1; back < newest.header().revision(); back *= 2) {
                long revision = newest.header().revision() - back;
                long count = keys.range(counting.withRevision(revision)).count();
                fullest = count > max ? OptionalLong.of(revision) : fullest;
                max = Math.max(max, count);
            }
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED) {
                throw e;
            }
        }
        return fullest;
    }

    /**
     * Finds the prefixes that weigh most. A prefix is split only if a few of its parts explain it: 300 small keys are named by
     * their prefix, and {@code /registry/} by {@code /registry/events/}.
     */
    private static final class LargestGroups {

        private static final int SHOWN = 5;
        private static final int MAX_GROUPS = 50;
        private static final int MAX_LEVELS = 5;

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
            for (int level = 1; level < MAX_LEVELS && !groups.isEmpty(); level++) {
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

        /** About what all keys take in the database. A closer look at one prefix may have found more than the first at all of them. */
        long stored() {
            return Math.max(sum(parts(Bytes.EMPTY), KeyGroup::stored), sum(by(KeyGroup::stored), KeyGroup::stored));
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
                List<KeyGroup> groups = sizes.below(base, MAX_GROUPS);
                return groups.size() < MAX_GROUPS ? groups : byLetter(base);
            });
        }

        /** Only the largest letters are looked at more closely. */
        private List<KeyGroup> byLetter(Bytes base) {
            List<KeyGroup> letters = sorted(sizes.byNextByte(base), group -> group.stored() + group.rewritten());
            List<KeyGroup> groups = new ArrayList<>();
            for (KeyGroup letter : letters.subList(0, Math.min(SHOWN, letters.size()))) {
                List<KeyGroup> within =
                        letter.range().isSingle() ? List.of(letter) : sizes.below(base, letter, MAX_GROUPS);
                groups.addAll(within.size() < MAX_GROUPS ? within : List.of(sizes.narrowed(letter)));
            }
            letters.stream().skip(SHOWN).forEach(groups::add);
            return groups;
        }
    }
}
