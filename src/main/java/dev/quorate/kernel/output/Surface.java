package dev.quorate.kernel.output;

import java.util.function.IntSupplier;

/**
 * What a result is written to. A terminal acts on control characters, so they are made visible there. Otherwise bytes are
 * passed on unchanged.
 */
public final class Surface {

    /** A pipe or a file: exact bytes, unlimited width. */
    public static final Surface PIPE = new Surface(false, () -> Integer.MAX_VALUE, false);

    private static final int UNKNOWN = 0;

    private final boolean terminal;
    private final IntSupplier columns;
    private final boolean expands;
    private int width = UNKNOWN;

    private Surface(boolean terminal, IntSupplier columns, boolean expands) {
        this.expands = expands;
        this.terminal = terminal;
        this.columns = columns;
    }

    public static Surface terminal(int width) {
        return terminal(() -> width);
    }

    /** @param columns called once, when the width is first needed */
    public static Surface terminal(IntSupplier columns) {
        return new Surface(true, columns, false);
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
        return new Surface(terminal, this::width, true);
    }

    boolean expands() {
        return expands;
    }
}
