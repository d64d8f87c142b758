package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.job.LoadNotice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads the keys of a large range cheaply. etcd counts all keys in a range, even for a request with a limit of one. This class therefore
 * divides the range into parts with known counts, and sends requests only for the parts that it needs. It never reads all values.
 *
 * <p>The counts of the parts are not updated, so the totals are approximate while clients write.
 */
final class KeyPartition {

    /** A range with fewer keys is cheap to count, and is not divided. */
    static final int SMALLEST_DIVIDED = 10_000;

    private static final int MANY = 250_000;
    private static final int WANTED_PARTS = 48;
    private static final int MAX_PARTS = 2_000;
    private static final int REQUESTS_AT_ONCE = 4;
    private static final Bytes OPEN_END = KeyRange.all().end();

    private final Keys keys;
    private final long revision;
    private final NavigableMap<Bytes, Part> parts = new TreeMap<>();

    /** The keys from {@code first}, which exists, up to {@code end}. */
    private record Part(Bytes first, Bytes end, long count) {}

    private KeyPartition(Keys keys, long revision) {
        this.keys = keys;
        this.revision = revision;
    }

    /** @param revision at which the keys are read, or 0 for the current data */
    static KeyPartition of(Keys keys, KeyRange whole, long revision) throws InterruptedException {
        var partition = new KeyPartition(keys, revision);
        Optional<Part> all = partition.partIn(whole);
        if (all.isPresent() && all.get().count() >= SMALLEST_DIVIDED) {
            if (all.get().count() >= MANY && revision == 0) {
                LoadNotice.give(String.format(
                        Locale.ROOT,
                        "counting %,d keys by prefix; only a few of their values are read",
                        all.get().count()));
            }
            partition.divide(all.get());
        }
        return partition;
    }

    private void divide(Part all) throws InterruptedException {
        long largest = Math.max(SMALLEST_DIVIDED / 10, all.count() / WANTED_PARTS);
        Deque<Part> open = new ArrayDeque<>(List.of(all));
        while (!open.isEmpty()) {
            Part part = open.removeFirst();
            if (part.count() <= largest || parts.size() + open.size() >= MAX_PARTS) {
                parts.put(part.first(), part);
            } else {
                new ParallelWork(REQUESTS_AT_ONCE)
                        .all(pieces(part), this::partIn)
                        .forEach(piece -> piece.ifPresent(open::add));
            }
        }
    }

    /** Only the first key is known. The pieces double in width with their distance from it, so one of them fits any distribution. */
    private static List<KeyRange> pieces(Part part) {
        byte[] first = part.first().unsafeArray();
        int shared = sharedLength(first, part.end());
        NavigableSet<Bytes> borders = new TreeSet<>(List.of(KeyRange.after(part.first())));
        for (int more = 1; shared + more <= first.length; more *= 2) {
            borders.add(KeyRange.endOfPrefix(Bytes.wrap(Arrays.copyOf(first, shared + more))));
        }
        byte[] border = Arrays.copyOf(first, shared + 1);
        int next = Byte.toUnsignedInt(border[shared]);
        for (int distance = 2; next + distance <= 0xff; distance *= 2) {
            border[shared] = (byte) (next + distance);
            borders.add(Bytes.wrap(border.clone()));
        }
        borders.removeIf(each -> each.compareTo(part.first()) <= 0 || !isBefore(each, part.end()));
        List<KeyRange> pieces = new ArrayList<>();
        Bytes from = part.first();
        for (Bytes to : borders) {
            pieces.add(KeyRange.between(from, to));
            from = to;
        }
        pieces.add(KeyRange.between(from, part.end()));
        return pieces;
    }

    /** How many bytes of {@code first} all keys before {@code end} begin with. */
    private static int sharedLength(byte[] first, Bytes end) {
        int shared = 0;
        while (shared < first.length) {
            Bytes after = KeyRange.endOfPrefix(Bytes.wrap(Arrays.copyOf(first, shared + 1)));
            if (isBefore(after, end)) {
                break;
            }
            shared++;
        }
        return shared;
    }

    /** Compares two ends of ranges. */
    private static boolean isBefore(Bytes one, Bytes end) {
        return !one.equals(OPEN_END) && (end.equals(OPEN_END) || one.compareTo(end) < 0);
    }

    private Optional<Part> partIn(KeyRange range) {
        RangeResponse found = keys.range(request(range).withLimit(1).withKeysOnly(true));
        return found.keyValues().stream().findFirst().map(first -> new Part(first.key(), range.end(), found.count()));
    }

    /** The first {@code limit} keys of {@code range}. */
    List<KeyValue> first(KeyRange range, int limit, boolean keysOnly) {
        KeyRange enough = range;
        long covered = 0;
        for (Part part : within(range)) {
            covered += part.count();
            if (covered >= limit) {
                enough = KeyRange.between(range.key(), part.end());
                break;
            }
        }
        return keys.range(request(enough).withLimit(limit).withKeysOnly(keysOnly))
                .keyValues();
    }

    long count(KeyRange range) {
        List<Part> inside = within(range);
        if (inside.isEmpty()) {
            return counted(range);
        }
        Bytes start = inside.getFirst().first();
        Bytes end = inside.getLast().end();
        return (range.key().equals(start) ? 0 : counted(KeyRange.between(range.key(), start)))
                + inside.stream().mapToLong(Part::count).sum()
                + (range.end().equals(end) ? 0 : counted(KeyRange.between(end, range.end())));
    }

    /** The parts that are completely inside {@code range}. */
    private List<Part> within(KeyRange range) {
        return range.isSingle()
                ? List.of()
                : parts.tailMap(range.key(), true).values().stream()
                        .takeWhile(part -> !isBefore(range.end(), part.end()))
                        .toList();
    }

    private long counted(KeyRange range) {
        return keys.range(request(range).withCountOnly(true)).count();
    }

    private RangeRequest request(KeyRange range) {
        return RangeRequest.of(range).withRevision(revision).withSerializable(true);
    }
}
