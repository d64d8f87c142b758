package dev.quorate.console.terminal;

import dev.quorate.kernel.output.MarkedLine;
import dev.quorate.kernel.output.Palette;
import java.io.PrintWriter;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;

/** Writes messages to a terminal. Control characters are made visible, because messages quote keys and values. */
final class TerminalText {

    private TerminalText() {}

    /** In columns; 80 if the terminal does not say. */
    static int width(Terminal terminal) {
        return terminal.getColumns() > 0 ? terminal.getColumns() : 80;
    }

    /** Unlimited if the terminal does not say. */
    static int height(Terminal terminal) {
        return terminal.getRows() > 0 ? terminal.getRows() : Integer.MAX_VALUE;
    }

    /** Writes {@code text}, wrapped between words. */
    static void line(Terminal terminal, String text) {
        line(terminal, MarkedLine.plain(text), Palette.NONE);
    }

    static void line(Terminal terminal, MarkedLine line, Palette palette) {
        String wrapped = line.painted(palette, width(terminal));
        PrintWriter writer = terminal.writer();
        synchronized (terminal) {
            writer.print(wrapped + "\n");
            writer.flush();
        }
    }

    /** Replaces the row of the cursor with as much of {@code text} as fits. An empty text erases it. */
    static void status(Terminal terminal, String text) {
        synchronized (terminal) {
            terminal.writer().print("\r" + ConsoleReader.cut(text, terminal.getColumns() - 1));
            terminal.puts(Capability.clr_eol);
            terminal.flush();
        }
    }
}
