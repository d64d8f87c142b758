package dev.quorate.kernel.output;

import java.time.Duration;
import java.util.Optional;

/** One cell of a table: the text that people read, and the value that programs get. IDs are text, because jq rounds 64-bit numbers. */
public record Cell(String text, Tree value, Emphasis emphasis) {

    /** No value. */
    public static final Cell NONE = new Cell("", new Tree.Null());

    public Cell(String text, Tree value) {
        this(text, value, Emphasis.NONE);
    }

    public static Cell of(String text) {
        return new Cell(text, Tree.of(text));
    }

    public static Cell of(long number) {
        return new Cell(Long.toString(number), Tree.of(number));
    }

    public static Cell of(boolean flag) {
        return new Cell(Boolean.toString(flag), Tree.of(flag));
    }

    public static Cell size(long bytes) {
        return new Cell(ByteSize.text(bytes), Tree.of(bytes));
    }

    /** Programs get it in seconds. */
    public static Cell duration(Duration length, String text) {
        return new Cell(text, Tree.of((length.toSeconds() * 1e9 + length.toNanosPart()) / 1e9));
    }

    /** {@code cell}, or no value, which people see as {@code absent}. */
    public static Cell orNone(Optional<Cell> cell, String absent) {
        return cell.orElseGet(() -> NONE.shownAs(absent));
    }

    public Cell shownAs(String other) {
        return new Cell(other, value, emphasis);
    }

    public Cell with(Emphasis other) {
        return new Cell(text, value, other);
    }
}
