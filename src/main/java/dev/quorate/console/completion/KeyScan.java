package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.FirstKeys;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds how key names continue after what was typed, up to the next {@code /}. It reads a few names and then jumps past the
 * last segment it has seen, without reading the rest of that segment.
 *
 * <p>A limit makes the response small, but not the work: etcd before 3.7 counts every key in the requested range
 * ({@code treeIndex.Revisions} in {@code server/mvcc/index.go}). With millions of keys this takes seconds and delays
 * writers, so ranges are kept narrow. Segments that are already known are left out. If a response says that a range holds
 * many keys, the rest of it is requested in slices, so that a big directory is counted once and not again with each of its
 * small neighbours.
 */
final class KeyScan {

    private static final int MAX_CALLS = 40;
    private static final int MAX_SEGMENTS = 120;
    private static final int MAX_CONFIRMED = 4;
    private static final int MANY_KEYS = 20_000;
    private static final int NAMES_PER_CALL = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The bytes at which a new slice begins, chosen from those that key names usually contain. */
    private static final byte[] CUTS = {'-', '0', '5', ':', 'A', 'N', 'a', 'd', 'g', 'k', 'n', 'p', 'q', 's', 'u', '{'};

    private static final Bytes FIRST = Bytes.wrap(new byte[] {0});

    /** No UTF-8 text begins with this byte. */
    private static final Bytes LAST = Bytes.wrap(new byte[] {(byte) 0xff});

    private final Keys keys;
    private final Bytes typed;
    private final Consumer<List<Proposal>> soFar;
    private final NavigableSet<Bytes> segments = new TreeSet<>();
    private final long begin = System.nanoTime();
    private int calls;
    private boolean cut;

    KeyScan(Keys keys, Bytes typed, Consumer<List<Proposal>> soFar) {
        this.keys = keys;
        this.typed = typed;
        this.soFar = soFar;
    }

    /** @param known keys that were seen earlier; if one still exists, its segment need not be searched for */
    Proposals run(List<Bytes> known) {
        confirm(known);
        boolean many = !known.isEmpty();
        Bytes cursor = typed.isEmpty() ? FIRST : typed;
        for (Bytes directory : List.copyOf(segments)) {
            gap(cursor, directory, many);
            cursor = KeyRange.endOfPrefix(directory);
        }
        gap(cursor, typed.isEmpty() ? LAST : KeyRange.endOfPrefix(typed), many);
        return new Proposals(proposals(), !cut);
    }

    /** Looks up one known key in each of the directories that have most of them, which is cheap for etcd. */
    private void confirm(List<Bytes> known) {
        List<Bytes> samples = known.stream()
                .filter(key -> key.startsWith(typed) && isPath(segment(key)))
                .collect(Collectors.groupingBy(this::segment, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(directory -> -directory.size()))
                .limit(MAX_CONFIRMED)
                .map(List::getLast)
                .toList();
        for (Bytes key : samples) {
            probe(key, KeyRange.after(key));
        }
    }

    /** Searches from {@code cursor} to {@code end}, in slices if there may be many keys. */
    private void gap(Bytes cursor, Bytes end, boolean many) {
        Bytes from = cursor;
        boolean sliced = many;
        while (!cut && isBefore(from, end)) {
            Bytes to = sliced ? endOfSlice(from, end) : end;
            Step step = probe(from, to);
            sliced |= step.count > MANY_KEYS;
            from = step.next;
        }
    }

    /**
     * @param next where to continue
     * @param count number of keys in the requested range
     */
    private record Step(Bytes next, long count) {}

    private Step probe(Bytes from, Bytes to) {
        if (calls >= MAX_CALLS || segments.size() >= MAX_SEGMENTS || System.nanoTime() - begin > TIMEOUT.toNanos()) {
            cut = true;
            return new Step(to, 0);
        }
        calls++;
        FirstKeys first = keys.first(KeyRange.between(from, to), NAMES_PER_CALL);
        Bytes next = from;
        for (Bytes key : first.keys()) {
            if (!isBefore(key, next)) {
                next = pass(key);
            }
        }
        soFar.accept(proposals());
        boolean finished = !first.more() || first.keys().isEmpty();
        return new Step(finished ? to : next, first.known());
    }

    /** Records the segment of {@code key} and returns the first possible key after it. */
    private Bytes pass(Bytes key) {
        Bytes segment = segment(key);
        segments.add(segment);
        return isPath(segment) ? KeyRange.endOfPrefix(segment) : KeyRange.after(key);
    }

    private Bytes segment(Bytes key) {
        byte[] name = key.unsafeArray();
        for (int i = typed.length(); i < name.length; i++) {
            if (name[i] == '/') {
                return Bytes.wrap(Arrays.copyOf(name, i + 1));
            }
        }
        return key;
    }

    private boolean isPath(Bytes segment) {
        return segment.length() > typed.length() && segment.unsafeArray()[segment.length() - 1] == '/';
    }

    /**
     * The end of the slice that contains {@code from}. The byte after what was typed decides to which slice a key belongs.
     */
    private Bytes endOfSlice(Bytes from, Bytes end) {
        int place = typed.length();
        int present = from.length() > place ? from.unsafeArray()[place] & 0xff : 0;
        for (byte border : CUTS) {
            if (border > present) {
                byte[] slice = Arrays.copyOf(typed.unsafeArray(), place + 1);
                slice[place] = border;
                Bytes candidate = Bytes.wrap(slice);
                return isBefore(candidate, end) ? candidate : end;
            }
        }
        return end;
    }

    private static boolean isBefore(Bytes key, Bytes end) {
        return key.compareTo(end) < 0;
    }

    private List<Proposal> proposals() {
        return segments.stream()
                .map(segment -> isPath(segment) ? Proposal.part(segment.word()) : Proposal.of(segment.word()))
                .toList();
    }
}
