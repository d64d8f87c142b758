package dev.quorate.console.terminal;

import dev.quorate.kernel.output.KeyPress;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.StyledLine;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;

/** A live view on the alternate screen of a terminal, which leaves the lines above the prompt unchanged. */
final class TerminalScreen implements LiveScreen {

    /** How often the size of the terminal is checked. Not every terminal reports a change. */
    private static final Duration GLANCE = Duration.ofMillis(100);

    /** The characters of one key arrive together, so a single Escape is recognised after this time. */
    private static final int REST_OF_KEY_MILLISECONDS = 50;

    private static final String SHOW_CURSOR = "\u001b[?25h";

    /** Begins with a carriage return, because a pending wrap after a full row could reach the normal screen. */
    private static final String LEAVE = "\r\u001b[0m\u001b[?1049l" + SHOW_CURSOR;

    private final Terminal terminal;
    private final TerminalStyle style;
    private final Attributes before;
    private final Display display;
    private Size size = Size.of(0, 0);
    private volatile boolean closed;
    private Runnable afterClosing = () -> {};

    private TerminalScreen(Terminal terminal, TerminalStyle style) {
        this.terminal = terminal;
        this.style = style;
        this.before = terminal.enterRawMode();
        this.display = new Display(terminal, true);
        keepKeysHere();
        terminal.puts(Capability.enter_ca_mode);
        terminal.puts(Capability.cursor_invisible);
        terminal.flush();
    }

    /** Opens it; returns empty if the terminal cannot move its cursor. */
    static Optional<TerminalScreen> open(Terminal terminal, TerminalStyle style) {
        boolean able = !PlainReader.suits(terminal)
                && terminal.getStringCapability(Capability.enter_ca_mode) != null
                && terminal.getStringCapability(Capability.cursor_address) != null;
        return able ? Optional.of(new TerminalScreen(terminal, style)) : Optional.empty();
    }

    /** Ctrl-C remains a signal. Ctrl-Z and Ctrl-\ would leave the shell on the alternate screen. */
    private void keepKeysHere() {
        Attributes raw = terminal.getAttributes();
        raw.setLocalFlag(Attributes.LocalFlag.ISIG, true);
        raw.setControlChar(ControlChar.VSUSP, 0);
        raw.setControlChar(ControlChar.VQUIT, 0);
        terminal.setAttributes(raw);
    }

    @Override
    public int columns() {
        return TerminalText.width(terminal);
    }

    @Override
    public int rows() {
        return terminal.getRows() > 0 ? terminal.getRows() : 24;
    }

    @Override
    public boolean unicode() {
        return style.unicode();
    }

    @Override
    public synchronized void show(List<StyledLine> lines) {
        if (closed) {
            return;
        }
        Size now = Size.of(columns(), rows());
        if (!now.equals(size)) {
            size = now;
            display.resize(now);
            display.clear();
        }
        display.update(lines.stream().limit(now.getRows()).map(this::painted).toList(), -1);
        terminal.flush();
    }

    private AttributedString painted(StyledLine line) {
        AttributedStringBuilder painted = new AttributedStringBuilder();
        line.parts().forEach(part -> painted.styled(style.in(part.emphasis()), part.text()));
        return painted.toAttributedString().columnSubSequence(0, size.getColumns());
    }

    @Override
    public Optional<KeyPress> key(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        long left = timeout.toMillis();
        while (!closed && left > 0 && size.equals(Size.of(columns(), rows()))) {
            int character = read(Math.min(left, GLANCE.toMillis()));
            if (character >= 0) {
                return Optional.of(key(character));
            }
            left = (end - System.nanoTime()) / 1_000_000;
        }
        if (closed) {
            throw new InterruptedException("the line was abandoned, and further keys belong to the prompt");
        }
        return Optional.empty();
    }

    private KeyPress key(int character) throws InterruptedException {
        return switch (character) {
            case '\r', '\n' -> KeyPress.ENTER;
            case 0x1b -> afterEscape(read(REST_OF_KEY_MILLISECONDS));
            default -> new KeyPress(Character.toString(character));
        };
    }

    private KeyPress afterEscape(int second) throws InterruptedException {
        if (second != '[' && second != 'O') {
            return second < 0 ? KeyPress.ESCAPE : KeyPress.OTHER;
        }
        int last = read(REST_OF_KEY_MILLISECONDS);
        while (last >= 0 && last < '@') {
            last = read(REST_OF_KEY_MILLISECONDS);
        }
        return switch (last) {
            case 'A' -> KeyPress.UP;
            case 'B' -> KeyPress.DOWN;
            case 'C' -> KeyPress.RIGHT;
            case 'D' -> KeyPress.LEFT;
            default -> KeyPress.OTHER;
        };
    }

    /** The next character, or a negative number if there is none within {@code milliseconds}. */
    private int read(long milliseconds) throws InterruptedException {
        try {
            int character = terminal.reader().read(milliseconds);
            if (character == -1 || Thread.interrupted()) {
                throw new InterruptedException("the terminal is gone, or Ctrl-C was pressed");
            }
            return character;
        } catch (IOException e) {
            throw new InterruptedException("the terminal is gone, or Ctrl-C was pressed: " + e.getMessage());
        }
    }

    /** Makes {@link #close} end with {@code action}. */
    synchronized LiveScreen afterClosing(Runnable action) {
        afterClosing = action;
        return this;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        leave();
        try {
            terminal.setAttributes(before);
        } catch (IllegalStateException _) {
            // JLine has closed the terminal and restored its attributes, because a signal ends the program.
            return;
        } finally {
            afterClosing.run();
        }
    }

    /** Writes to standard output itself, because JLine closes the terminal as soon as a signal ends the program. */
    private static void leave() {
        try {
            new FileOutputStream(FileDescriptor.out).write(LEAVE.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException _) {
            // The terminal is gone.
            return;
        }
    }
}
