package dev.quorate.console.terminal;

import dev.quorate.base.failure.Interruption;
import dev.quorate.base.files.BlockOutputStream;
import dev.quorate.base.time.DurationText;
import dev.quorate.console.run.ExternalPager;
import dev.quorate.console.run.OperatorTerminal;
import dev.quorate.console.run.Questions;
import dev.quorate.console.run.StatusRow;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.TerminalMode;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.MarkedLine;
import dev.quorate.kernel.output.Pager;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.VisibleOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;
import org.jspecify.annotations.Nullable;

/**
 * The streams of one line at the terminal. The output of an abandoned line is discarded, so that it does not appear among
 * the lines typed after it.
 */
final class CommandStreams implements OperatorTerminal {

    private final Terminal terminal;
    private final TerminalStyle style;
    private final OutputStream output;
    private final WaitNotice waiting;
    private final StatusRow status;
    private volatile boolean interrupted;
    private volatile boolean cutOff;
    private volatile boolean typingHidden;
    private volatile Runnable ctrlZ = () -> {};
    private volatile @Nullable LiveScreen screen;

    /** @param environment provides {@code PAGER} and {@code PATH} */
    CommandStreams(Terminal terminal, TerminalStyle style, Map<String, String> environment) {
        this.terminal = terminal;
        this.style = style;
        this.waiting = new WaitNotice(terminal);
        this.status = new StatusRow(text -> TerminalText.status(terminal, text));
        this.output =
                new VisibleOutput(new Output(), () -> interrupted, style.palette()).with(pager(terminal, environment));
    }

    private static Optional<Pager> pager(Terminal terminal, Map<String, String> environment) {
        if (PlainReader.suits(terminal) || terminal.getRows() <= 2 || terminal.getColumns() <= 0) {
            return Optional.empty();
        }
        return ExternalPager.of(environment, terminal.getColumns(), terminal.getRows())
                .or(() -> Optional.of(new BuiltInPager(terminal)));
    }

    WaitNotice waiting() {
        return waiting;
    }

    StatusRow status() {
        return status;
    }

    /** Whether the line went on until the operator ended it: with Ctrl-C, or by leaving its live view. */
    boolean endedByOperator() {
        return interrupted || hasScreen();
    }

    /** Whether the line has opened a live view. */
    boolean hasScreen() {
        return screen != null;
    }

    @Override
    public void share() {
        status.show("");
        waiting.end();
        showTyping();
    }

    /** Turns the echo off, because an operator types a password again while the first one is still being checked. */
    void hideTyping() {
        if (!PlainReader.suits(terminal) && terminal.echo(false)) {
            typingHidden = true;
        }
    }

    void showTyping() {
        if (typingHidden) {
            terminal.echo(true);
        }
    }

    @Override
    public TerminalMode lend() {
        share();
        return Terminals.ignoringCtrlC();
    }

    @Override
    public boolean keyboardTaken() {
        return !PlainReader.suits(terminal) && !terminal.getAttributes().getLocalFlag(Attributes.LocalFlag.ICANON);
    }

    @Override
    public TerminalMode onCtrlZ(Runnable action) {
        ClosableAction untilClosed = new ClosableAction(action);
        ctrlZ = untilClosed;
        TerminalMode signal = Terminals.handling(Terminal.Signal.TSTP, untilClosed);
        return () -> {
            untilClosed.close();
            signal.close();
        };
    }

    /** Called for Ctrl-Z at a question, where it is a key and not a signal. */
    void ctrlZTyped() {
        ctrlZ.run();
    }

    @Override
    public void clear() {
        terminal.puts(Capability.clear_screen);
        terminal.flush();
    }

    /** @param asking asks the operator on behalf of commands; their standard input comes from {@code questions} */
    Streams streams(TerminalQuestions questions, Questions asking) {
        return new Streams(
                new TerminalInput(questions, style.choose("… ", "> ")),
                output,
                new Messages(),
                Surface.terminal(() -> TerminalText.width(terminal), () -> TerminalText.height(terminal)),
                asking,
                this);
    }

    @Override
    public synchronized Optional<LiveScreen> openScreen() {
        waiting.end();
        if (cutOff) {
            throw new Interruption();
        }
        Optional<LiveScreen> opened = TerminalScreen.open(terminal, style).map(LiveScreen.class::cast);
        screen = opened.orElse(null);
        return opened;
    }

    /** Stops the output of data. Messages are still shown. */
    void interrupt() {
        interrupted = true;
        waiting.end();
    }

    /** Discards further output, and closes the live view if the line shows one. */
    synchronized void cutOff() {
        cutOff = true;
        status.show("");
        LiveScreen open = screen;
        if (open != null) {
            open.close();
        }
    }

    private final class Messages implements Streams.Talk {

        @Override
        public void line(String text) {
            waiting.end();
            if (!cutOff) {
                status.replaceBy(() -> (text.isEmpty() ? Stream.of("") : text.lines())
                        .forEach(line -> TerminalText.line(terminal, line)));
            }
        }

        @Override
        public void line(MarkedLine line) {
            waiting.end();
            if (!cutOff) {
                status.replaceBy(() -> TerminalText.line(terminal, line, style.palette()));
            }
        }

        @Override
        public boolean terminal() {
            return true;
        }

        @Override
        public Optional<Consumer<String>> statusRow() {
            return PlainReader.suits(terminal) ? Optional.empty() : Optional.of(this::showStatus);
        }

        private void showStatus(String text) {
            waiting.end();
            status.show(interrupted || cutOff ? "" : text);
        }
    }

    private final class Output extends BlockOutputStream {

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (!cutOff) {
                waiting.end();
                terminal.output().write(bytes, offset, length);
            }
        }

        @Override
        public void flush() throws IOException {
            if (!cutOff) {
                waiting.end();
                terminal.output().flush();
            }
        }
    }

    /** Shows how long a line has been running, until the line itself uses the terminal. */
    static final class WaitNotice {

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
}
