package dev.quorate.kernel.output;

/** Counts the rows that UTF-8 text fills on a terminal. Bytes within a character and colours take no column. */
public final class RowCounter {

    private static final int ESCAPE = 0x1b;

    private final int columns;
    private int row;
    private int column;
    private boolean colour;

    public RowCounter(int columns) {
        this.columns = columns;
    }

    /** The row of the cursor, from 0. */
    public int row() {
        return row;
    }

    /** Whether {@code next} begins a character for which the row has no room. */
    public boolean wraps(byte next) {
        return column >= columns && !colour && next != ESCAPE && next != '\n' && beginsCharacter(next);
    }

    /** Moves the cursor as the terminal will. */
    public void advance(byte next) {
        if (colour || next == ESCAPE) {
            colour = next != 'm';
        } else if (next == '\n') {
            row++;
            column = 0;
        } else if (beginsCharacter(next) && ++column > columns) {
            row++;
            column = 1;
        }
    }

    private static boolean beginsCharacter(byte next) {
        return (next & 0xc0) != 0x80;
    }
}
