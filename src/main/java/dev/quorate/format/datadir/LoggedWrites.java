package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Collects the requests of a log that may have changed keys, for a {@link LogCheck}. Keeps hashes instead of keys and values. */
final class LoggedWrites implements LogReader.Listener {

    /** Requests and their puts beyond this number are forgotten, the oldest first. They take about 70 MB. */
    static final int MAX_SIZE = 1_000_000;

    private final Deque<Write> writes = new ArrayDeque<>();
    private final Map<Long, Long> compactions = new HashMap<>();
    private final NavigableMap<Long, Long> rewritten = new TreeMap<>();
    private final LoggedState state = new LoggedState();
    private int size;
    private long highest;
    private long last;

    /**
     * A request.
     *
     * @param puts the {@link #fingerprint} of each put in any branch
     * @param putsAnything whether a put takes its value or its lease from the key
     * @param guarantee what it does for certain, unless an alarm or authentication refuses it
     */
    @SuppressWarnings("ArrayRecordComponent") // a list of boxed numbers takes four times the memory
    record Write(
            long term,
            LoggedSender sender,
            long[] puts,
            boolean putsAnything,
            boolean mayDelete,
            Optional<Guarantee> guarantee) {

        long index() {
            return sender.index();
        }
    }

    /**
     * That a request makes its first put.
     *
     * @param key the hash of the key on which that depends
     * @param modRevision which that key must have, 0 if it must not exist; {@link #ALWAYS} if nothing is compared
     */
    record Guarantee(long key, long modRevision) {
        static final long ALWAYS = -1;

        boolean isUnconditional() {
            return modRevision == ALWAYS;
        }
    }

    static long fingerprint(Slice key, Slice value, long lease) {
        var content = new CRC32C();
        value.addTo(content);
        return key.fingerprint() + (content.getValue() << 32 | value.length()) + 31 * lease;
    }

    /** Whether two fingerprints are of the same key and lease, and of values of the same length. */
    static boolean differAtMostInValue(long one, long other) {
        return (int) one == (int) other;
    }

    @Override
    public void take(LogFile.Entry record) {
        if (record.kind() != LogFile.ENTRY) {
            return;
        }
        LogPosition position = LogContents.positionOf(record.content());
        if (position.index() <= last) {
            rewritten.tailMap(position.index(), true).clear();
            rewritten.put(position.index(), highest);
        }
        last = position.index();
        highest = Math.max(highest, last);
        try {
            Optional<LoggedRequest> request = LoggedRequest.of(record.content());
            if (request.isPresent() && request.get().isFromClient()) {
                take(position, request.get());
            }
        } catch (DamagedException _) { // the record has the right checksum, so it is only of an unknown kind
            add(new Write(position.term(), new LoggedSender(last, "", 0), new long[0], true, true, Optional.empty()));
        }
    }

    private void take(LogPosition position, LoggedRequest request) throws DamagedException {
        long index = position.index();
        request.compaction().ifPresent(revision -> compactions.merge(revision, index, Math::max));
        LoggedSender sender = state.add(index, request);
        if (!request.mayWrite()) {
            return;
        }
        List<StoredMessage> puts = request.puts();
        add(new Write(
                position.term(),
                sender,
                puts.stream()
                        .mapToLong(put -> fingerprint(put.slice(1), put.slice(2), put.number(3)))
                        .toArray(),
                puts.stream().anyMatch(put -> put.number(5) != 0 || put.number(6) != 0),
                request.mayDelete(),
                request.guarantee()));
    }

    private void add(Write write) {
        writes.addLast(write);
        size += 1 + write.puts().length;
        while (size > MAX_SIZE) {
            size -= 1 + writes.removeFirst().puts().length;
        }
    }

    /** Those from index {@code first} to {@code last}, the newest first. */
    List<Write> between(long first, long last) {
        return writes.reversed().stream()
                .filter(write -> first <= write.index() && write.index() <= last)
                .toList();
    }

    /**
     * Whether several entries have had this index. Usually the last is applied. But {@code --force-new-cluster} can replace entries that
     * the database already has, and etcd then skips the new ones.
     */
    boolean isRewritten(long index) {
        Map.Entry<Long, Long> range = rewritten.floorEntry(index);
        return range != null && index <= range.getValue();
    }

    /** The index of the last request for a compaction at {@code revision}; 0 without one. */
    long compactionIndex(long revision) {
        return compactions.getOrDefault(revision, 0L);
    }

    LoggedState state() {
        return state;
    }
}
