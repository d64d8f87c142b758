package dev.quorate.kernel.output;

import java.util.function.IntSupplier;

/**
 * What a result is written to. A terminal acts on control characters, so they are made visible there. Otherwise bytes are
 * passed on unchanged.
 */
public final class Surface {

    /** A pipe or a file: exact bytes, unlimited width. */
    public static final Surface PIPE =
            new Surface(false, () -> Integer.MAX_VALUE, () -> Integer.MAX_VALUE, false, false);

    private static final int UNKNOWN = 0;

    private final boolean terminal;
    private final IntSupplier columns;
    private final IntSupplier rows;
    private final boolean expands;
    private final boolean full;
    private int width = UNKNOWN;

    private Surface(boolean terminal, IntSupplier columns, IntSupplier rows, boolean expands, boolean full) {
        this.rows = rows;
        this.full = full;
        this.expands = expands;
        this.terminal = terminal;
        this.columns = columns;
    }

    /** A terminal of unlimited height. */
    public static Surface terminal(int width) {
        return terminal(() -> width, () -> Integer.MAX_VALUE);
    }

    /** @param columns called once, when the width is first needed */
    public static Surface terminal(IntSupplier columns, IntSupplier rows) {
        return new Surface(true, columns, rows, false, false);
    }

    /** Whether the output goes to a terminal. */
    public boolean terminal() {
        return terminal;
    }

    /** The width of the terminal in columns; has no meaning for other output. */
    public synchronized int width() {
        if (width == UNKNOWN) {
            width = columns.getAsInt();
        }
        return width;
    }

    /** The same, but tables are written with one cell per line. */
    public Surface expanding() {
        return new Surface(terminal, this::width, rows, true, full);
    }

    boolean expands() {
        return expands;
    }

    /** The same, but nothing is omitted to make a result fit. */
    public Surface inFull() {
        return new Surface(terminal, this::width, rows, expands, true);
    }

    boolean full() {
        return full;
    }

    int height() {
        return rows.getAsInt();
    }

    /** How many rows {@code text} takes when it is wrapped between words. */
    public int rowsOf(String text) {
        return text.lines()
                .flatMap(line -> Folding.paragraph(line, width()).stream())
                .mapToInt(this::rowsOfLine)
                .sum();
    }

    /** How many rows {@code line} takes when the terminal itself wraps it. */
    int rowsOfLine(String line) {
        return Math.max(1, Math.ceilDiv(DisplayWidth.of(line), width()));
    }
}
