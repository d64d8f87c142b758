package dev.quorate.console.terminal;

import dev.quorate.console.run.OperatorTerminal;
import dev.quorate.kernel.command.TerminalMode;
import dev.quorate.kernel.output.KeyPress;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.StyledLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.terminal.Terminal;
import org.jline.utils.Signals;

/** The screen of a process that runs one line or a script at a terminal. The terminal is opened only for a live view. */
public record ProcessScreen(Map<String, String> environment) implements OperatorTerminal {

    @Override
    public TerminalMode lend() {
        return Terminals.ignoringCtrlC();
    }

    @Override
    public Optional<LiveScreen> openScreen() {
        Terminal terminal = Terminals.openQuietly(environment);
        Optional<LiveScreen> screen = TerminalScreen.open(terminal, TerminalStyle.of(terminal, environment));
        if (screen.isEmpty()) {
            close(terminal);
        }
        return screen.map(opened -> new Owner(terminal, opened, interruptible(Thread.currentThread())));
    }

    /** Lets Ctrl-C end the live view in good order instead of the process. Returns the previous signal handler. */
    private static Object interruptible(Thread line) {
        return Signals.register("INT", line::interrupt);
    }

    private static void close(Terminal terminal) {
        try {
            terminal.close();
        } catch (IOException _) {
            // It was only read from and written to, and both have ended.
            return;
        }
    }

    /** A screen that closes the terminal with it. */
    private record Owner(Terminal terminal, LiveScreen screen, Object handler) implements LiveScreen {

        @Override
        public int columns() {
            return screen.columns();
        }

        @Override
        public int rows() {
            return screen.rows();
        }

        @Override
        public boolean unicode() {
            return screen.unicode();
        }

        @Override
        public void show(List<StyledLine> lines) {
            screen.show(lines);
        }

        @Override
        public Optional<KeyPress> key(Duration timeout) throws InterruptedException {
            return screen.key(timeout);
        }

        @Override
        public void close() {
            screen.close();
            ProcessScreen.close(terminal);
            Signals.unregister("INT", handler);
        }
    }
}
