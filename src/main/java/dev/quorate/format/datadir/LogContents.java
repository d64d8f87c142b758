package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what the records of a write-ahead log say, in the order in which they were written. */
final class LogContents {

    private final List<LogPosition> snapshots = new ArrayList<>();
    private final LogEntries.Builder entries = new LogEntries.Builder();
    private Optional<StoredMessage> metadata = Optional.empty();
    private Optional<StoredMessage> state = Optional.empty();
    private Optional<LogPosition> lastEntry = Optional.empty();

    void add(LogFile.Entry record) throws DamagedException {
        StoredMessage content = record.content();
        switch (record.kind()) {
            case LogFile.METADATA -> metadata = Optional.of(content);
            case LogFile.ENTRY -> {
                lastEntry = Optional.of(positionOf(content));
                entries.entry(lastEntry.get());
            }
            case LogFile.STATE -> state = Optional.of(content);
            case LogFile.SNAPSHOT -> {
                snapshots.add(new LogPosition(content.number(2), content.number(1)));
                entries.snapshot(snapshots.getLast());
            }
            case LogFile.CHECKSUM -> {
                // LogFile has checked it.
            }
            default -> throw new DamagedException("has a record of unknown type " + record.kind());
        }
    }

    static LogPosition positionOf(StoredMessage entry) {
        return new LogPosition(entry.number(2), entry.number(3));
    }

    boolean hasEntry() {
        return lastEntry.isPresent();
    }

    LogEntries entries() {
        return entries.build();
    }

    /**
     * Whether {@code snapshot restore} began this log. It then has index 1, but none of the keys that were restored. No leader
     * is elected in term 1, so only a restore records a snapshot in it.
     */
    boolean isRestored() {
        return snapshots.stream().anyMatch(snapshot -> snapshot.term() == 1);
    }

    /**
     * The last index of each stretch of entries after which some up to {@code applied} are lost. A snapshot from the leader leaves a gap
     * too, but no damage.
     */
    List<Long> endsBeforeDamage(long applied) {
        List<LogEntries.Run> runs = entries().runs();
        List<Long> ends = new ArrayList<>();
        for (int each = 0; each < runs.size(); each++) {
            long end = runs.get(each).last();
            long next = each + 1 < runs.size() ? runs.get(each + 1).first() : Long.MAX_VALUE;
            if (end < applied
                    && end + 1 < next
                    && snapshots.stream().noneMatch(snapshot -> end < snapshot.index() && snapshot.index() < next)) {
                ends.add(end);
            }
        }
        return ends;
    }

    /** The newest raft snapshot that was committed. */
    LogPosition snapshot() {
        return snapshots.stream()
                .filter(each -> each.index() <= number(state, 3))
                .max(LogPosition::compareTo)
                .orElse(LogPosition.START);
    }

    MemberLog log(boolean torn, LogEnd end, Optional<String> damage) {
        LogPosition entry = lastEntry.orElse(LogPosition.START);
        return new MemberLog(
                number(metadata, 1),
                number(metadata, 2),
                snapshot().compareTo(entry) > 0 ? snapshot() : entry,
                number(state, 1),
                number(state, 2),
                number(state, 3),
                torn,
                end,
                damage);
    }

    private static long number(Optional<StoredMessage> message, int field) {
        return message.map(found -> found.number(field)).orElse(0L);
    }
}
