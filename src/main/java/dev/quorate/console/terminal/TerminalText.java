package dev.quorate.console.terminal;

import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.Visible;
import java.io.PrintWriter;
import java.util.stream.Collectors;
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
        String wrapped = Visible.text(text)
                .lines()
                .flatMap(line -> Folding.paragraph(line, width(terminal)).stream())
                .collect(Collectors.joining("\n"));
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
