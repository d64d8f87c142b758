package dev.quorate.shell.terminal;

import dev.quorate.output.Visible;
import java.io.PrintWriter;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;

/** Writes messages to a terminal. Control characters are made visible, because messages quote keys and values. */
final class TerminalText {

    private TerminalText() {}

    static void line(Terminal terminal, String text) {
        PrintWriter writer = terminal.writer();
        synchronized (terminal) {
            writer.print(Visible.text(text) + "\n");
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
