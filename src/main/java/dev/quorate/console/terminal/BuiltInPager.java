package dev.quorate.console.terminal;

import dev.quorate.base.failure.Interruption;
import dev.quorate.kernel.output.Pager;
import dev.quorate.kernel.output.PagerClosedException;
import dev.quorate.kernel.output.RowCounter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;

/** The pager for systems without {@code less}. It keeps nothing in memory: earlier pages are in the terminal's scrollback. */
record BuiltInPager(Terminal terminal) implements Pager {

    private static final int CTRL_C = 3;
    private static final String KEYS = "-- more: Space page, Enter line, a all, q quit --";

    @Override
    public OutputStream open(OutputStream out) {
        return new Page(out);
    }

    /** Waits for a key, and returns how many more rows to show. */
    private int ask() throws IOException {
        Attributes before = terminal.enterRawMode();
        try {
            TerminalText.status(terminal, KEYS);
            return rowsOfKey();
        } catch (InterruptedIOException e) {
            throw new Interruption(e);
        } finally {
            TerminalText.status(terminal, "");
            terminal.setAttributes(before);
        }
    }

    private int rowsOfKey() throws IOException {
        while (true) {
            int rows = switch (terminal.reader().read()) {
                case ' ', 'f' -> Math.max(1, terminal.getRows() - 1);
                case '\r', '\n', 'j' -> 1;
                case 'a', 'G' -> Integer.MAX_VALUE;
                case 'q', 'Q', -1 -> throw new PagerClosedException();
                case CTRL_C -> throw new Interruption();
                default -> 0;
            };
            if (rows > 0) {
                return rows;
            }
        }
    }

    private final class Page extends OutputStream {

        private final OutputStream out;
        private final RowCounter cursor = new RowCounter(terminal.getColumns());
        private long allowed = terminal.getRows() - 1L;

        Page(OutputStream out) {
            this.out = new BufferedOutputStream(out);
        }

        @Override
        public void write(int single) throws IOException {
            if (cursor.row() + 1 == allowed && cursor.wraps((byte) single)) {
                write('\n');
            }
            if (cursor.row() >= allowed) {
                out.flush();
                allowed += ask();
            }
            cursor.advance((byte) single);
            out.write(single);
        }

        @Override
        public void close() throws IOException {
            out.flush();
        }
    }
}
