package dev.quorate.format.datadir;

import java.util.Comparator;

/**
 * The place of an entry in the raft log. Of two logs, the one whose last entry has the higher term, or else the higher index,
 * is the more complete: raft elects its leaders by the same rule.
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {

    /** Before the first entry. */
    public static final LogPosition START = new LogPosition(0, 0);

    private static final Comparator<LogPosition> ORDER =
            Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

    @Override
    public int compareTo(LogPosition other) {
        return ORDER.compare(this, other);
    }
}
