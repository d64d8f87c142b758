package dev.quorate.kernel.finding;

import java.util.Comparator;

/** A position in a text. Lines and columns are counted from 1. */
public record Position(int line, int column) implements Location, Comparable<Position> {

    public static final Position START = new Position(1, 1);

    private static final Comparator<Position> ORDER =
            Comparator.comparingInt(Position::line).thenComparingInt(Position::column);

    @Override
    public int compareTo(Position other) {
        return ORDER.compare(this, other);
    }

    /** {@code 12:5}. */
    @Override
    public String toString() {
        return line + ":" + column;
    }
}
