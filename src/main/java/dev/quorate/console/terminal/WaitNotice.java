package dev.quorate.console.terminal;

import dev.quorate.base.time.DurationText;
import java.time.Duration;
import org.jline.terminal.Terminal;

/** Shows how long a line has been running, until the line itself uses the terminal. */
final class WaitNotice {

    private final Terminal terminal;
    private boolean shown;
    private boolean ended;

    WaitNotice(Terminal terminal) {
        this.terminal = terminal;
        this.ended = PlainReader.suits(terminal);
    }

    synchronized void show(Duration elapsed) {
        if (!ended) {
            shown = true;
            TerminalText.status(terminal, "(" + DurationText.seconds(elapsed) + ", Ctrl-C cancels) ");
        }
    }

    /** Erases it. It is not shown again. */
    synchronized void end() {
        if (shown) {
            TerminalText.status(terminal, "");
        }
        shown = false;
        ended = true;
    }
}
