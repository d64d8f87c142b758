package dev.quorate.console.terminal;

import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineContext;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.completion.TypedLine;
import dev.quorate.console.line.Lexer;
import dev.quorate.kernel.output.Visible;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jline.reader.Expander;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.MaskingCallback;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;

/**
 * Extends JLine's line reader with a prompt that changes while a line is typed, and with a grey hint after the line. The
 * hint is the rest of the newest line in the history with the same beginning, which Right or End accepts, or else the
 * arguments that the command still needs.
 */
final class ConsoleReader extends LineReaderImpl {

    /** Leaves words unchanged. JLine's default expands {@code !} and {@code $}. */
    private static final Expander NOTHING_TO_EXPAND = new Expander() {
        @Override
        public String expandHistory(History history, String line) {
            return line;
        }

        @Override
        public String expandVar(String word) {
            return word;
        }
    };

    /** Makes control characters in the line visible, wherever they came from. */
    private static final MaskingCallback VISIBLE = new MaskingCallback() {
        @Override
        public String display(String line) {
            return Visible.text(line);
        }

        @Override
        public String history(String line) {
            return line;
        }
    };

    /** After this time the cluster is assumed not to answer. */
    private static final Duration MAX_SEARCH_TIME = Duration.ofSeconds(10);

    /** A longer line, such as a paste, is not measured and read again for a hint. */
    private static final int MAX_LENGTH_WITH_HINT = 2000;

    private static final int GLANCE_MILLISECONDS = 20;

    private static final int MAX_KEY_MILLISECONDS = 500;

    private final ReaderHistory ownHistory;
    private final WordSearch search;
    private final LineHints hints;
    private final Fence fence;
    private final TerminalStyle style;
    private final Editor editor;
    private final LineCompletion completion;
    private volatile AttributedString truth = AttributedString.EMPTY;

    ConsoleReader(
            Terminal terminal, LineAssistance assistance, ReaderHistory history, TerminalStyle style, Editor editor)
            throws IOException {
        super(terminal, "quorate");
        this.ownHistory = history;
        this.search = new WordSearch(history);
        this.hints = assistance.hints();
        this.completion = assistance.completion();
        this.fence = assistance.fence();
        this.style = style;
        this.editor = editor;
        setHistory(history);
        setExpander(NOTHING_TO_EXPAND);
        setParser(new LineParser(fence));
        setCompleter(new TabCompleter(assistance.completion(), fence, style));
        setHighlighter(new LineHighlighter(assistance.hints(), fence, style));
        behave();
        CtrlC.bindEverywhere(this);
    }

    private void behave() {
        setOpt(LineReader.Option.DISABLE_EVENT_EXPANSION);
        setOpt(LineReader.Option.AUTO_FRESH_LINE);
        setOpt(LineReader.Option.CASE_INSENSITIVE_SEARCH);
        unsetOpt(LineReader.Option.HISTORY_INCREMENTAL);
        unsetOpt(LineReader.Option.COMPLETE_MATCHER_TYPO);
        setVariable(LineReader.HISTORY_SIZE, 6000);
        setVariable(LineReader.LIST_MAX, 150);
        setVariable(LineReader.BELL_STYLE, "none");
        setVariable(LineReader.SECONDARY_PROMPT_PATTERN, style.choose("… ", "> "));
    }

    /** Shows {@code prompt} and reads a line. */
    String read(AttributedString prompt) {
        truth = prompt;
        if (PlainReader.suits(terminal)) {
            return readPlainly(prompt.toString());
        }
        completion.prepare();
        search.reset();
        return readLine(null, null, VISIBLE, null);
    }

    /** Reads further lines until nothing is left open, such as a quote. */
    private String readPlainly(String prompt) {
        PlainReader plain = new PlainReader(terminal);
        String line = plain.read(prompt);
        while (isUnfinished(line)) {
            line += "\n" + plain.read(style.choose("… ", "> "));
        }
        history.add(line);
        return line;
    }

    private boolean isUnfinished(String line) {
        return fence.guard(() -> LineParser.isUnfinished(Lexer.lexTyped(line)), false);
    }

    /** Ignores {@code pattern}, which is always {@code null}: JLine's prompt patterns are not used. */
    @Override
    public void setPrompt(String pattern) {
        prompt = truth;
    }

    /**
     * Replaces the prompt on the screen with {@code newPrompt}. If the reader is busy, it is shown the next time the line is
     * drawn.
     */
    void replacePrompt(AttributedString newPrompt) {
        truth = newPrompt;
        if (!locked()) {
            return;
        }
        try {
            if (reading && !newPrompt.equals(prompt)) {
                redisplay();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Writes {@code lines} above the line that is being typed. They are not requested if there is no such line. */
    void writeAbove(Supplier<List<String>> lines) {
        if (!locked()) {
            return;
        }
        try {
            if (reading) {
                lines.get().forEach(line -> printAbove(Visible.text(line)));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits briefly for the reader's lock. Keys are handled quickly, except Tab, which may wait for names. */
    private boolean locked() {
        try {
            return lock.tryLock(MAX_KEY_MILLISECONDS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public AttributedString getDisplayedBufferWithPrompts(List<AttributedString> secondaryPrompts) {
        boolean finished = !doAutosuggestion;
        prompt = truth;
        AttributedString shown = super.getDisplayedBufferWithPrompts(secondaryPrompts);
        if (finished || !style.colour() || post != null || buf.length() == 0 || buf.cursor() < buf.length()) {
            return shown;
        }
        if (buf.length() > MAX_LENGTH_WITH_HINT) {
            return shown;
        }
        int room = size.getColumns() - columnAfter(shown) - 1;
        String hint = fence.guard(() -> hint(room), "");
        return new AttributedStringBuilder()
                .append(shown)
                .styled(AttributedStyle::faint, hint)
                .toAttributedString();
    }

    /** Terminals wrap a long line in different ways when their width changes, so it is drawn again. */
    @Override
    protected void handleSignal(Terminal.Signal signal) {
        lock.lock();
        try {
            boolean wrapped = wraps();
            boolean hinting = doAutosuggestion;
            super.handleSignal(signal);
            doAutosuggestion = hinting;
            if (signal == Terminal.Signal.WINCH && reading && (wrapped || wraps())) {
                erase();
                redisplay();
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean wraps() {
        return truth.columnLength() + new AttributedString(buf.toString()).columnLength() >= size.getColumns();
    }

    private void erase() {
        display.update(new ArrayList<>(), 0, false);
        terminal.puts(Capability.carriage_return);
        terminal.puts(Capability.clr_eos);
        display.reset();
    }

    /** At most {@code room} columns wide, so that the hint does not make the line wrap. */
    private String hint(int room) {
        String suggestion = suggestion();
        String hint = Visible.line(suggestion.isEmpty() ? hints.missing(buf.toString()) : suggestion);
        return cut(hint, room);
    }

    static String cut(String hint, int columns) {
        return new AttributedString(hint)
                .columnSubSequence(0, Math.max(0, columns))
                .toString();
    }

    /** Empty if the line in the history contains an unknown word. */
    private String suggestion() {
        String typed = buf.toString();
        String suggestion = ownHistory.suggestion(typed);
        return hints.unknown(typed + suggestion).isPresent() ? "" : suggestion;
    }

    private int columnAfter(AttributedString shown) {
        List<AttributedString> lines = shown.columnSplitLength(size.getColumns());
        return lines.isEmpty() ? 0 : lines.getLast().columnLength();
    }

    /** Makes the next text begin on a line of its own, after output that had no line end. */
    void beginLine() {
        if (!PlainReader.suits(terminal)) {
            synchronized (terminal) {
                terminal.writer().write(lineBreak(terminal.getColumns()));
            }
        }
    }

    @Override
    protected boolean freshLine() {
        terminal.writer().write(lineBreak(size.getColumns()));
        return true;
    }

    /**
     * Moves to a new line unless the cursor is at the beginning of one: a full line of spaces wraps only in the first case.
     */
    private static String lineBreak(int columns) {
        return " ".repeat(Math.max(0, columns)) + "\r \r";
    }

    @Override
    protected boolean doComplete(CompletionType type, boolean useMenu, boolean prefix, boolean forSuggestion) {
        return !lookedLongEnough() || super.doComplete(type, useMenu, prefix, forSuggestion);
    }

    /**
     * Shows a message while names are looked up, until the first ones are known. Returns false if the operator has typed on
     * meanwhile.
     */
    private boolean lookedLongEnough() {
        Optional<TypedLine> line = fence.guard(() -> TypedLine.of(buf.upToCursor()), Optional.<TypedLine>empty());
        long end = System.nanoTime() + MAX_SEARCH_TIME.toNanos();
        try {
            while (line.isPresent() && isPending(line.get()) && System.nanoTime() < end) {
                post = () -> new AttributedString(style.choose("looking…", "looking..."));
                redisplay();
                if (bindingReader.peekCharacter(GLANCE_MILLISECONDS) != NonBlockingReader.READ_EXPIRED) {
                    return false;
                }
            }
            return true;
        } finally {
            post = null;
        }
    }

    private boolean isPending(TypedLine line) {
        return fence.guard(() -> completion.apply(new LineContext(line)).pending(), false);
    }

    @Override
    protected boolean historyIncrementalSearchBackward() {
        if (buf.toString().isBlank()) {
            return super.historyIncrementalSearchBackward();
        }
        Optional<String> found = search.next(buf.toString());
        found.ifPresent(this::replaceLine);
        return found.isPresent();
    }

    private void replaceLine(String line) {
        buf.clear();
        buf.write(line);
    }

    /** Puts the edited text on the line, so that the operator sees it again before Enter runs it. */
    @Override
    protected boolean editAndExecute() {
        Optional<String> edited = fence.guard(() -> edit(buf.toString()), Optional.<String>empty());
        edited.ifPresent(this::replaceLine);
        redrawLine();
        return edited.isPresent();
    }

    private Optional<String> edit(String line) {
        try {
            return editor.edit(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Also inserts the text that is already waiting. Without bracketed paste, a terminal sends a paste as keys, and the
     * whole line would be copied and drawn again for each of them.
     */
    @Override
    protected boolean selfInsert() {
        boolean inserted = super.selfInsert();
        if (!overTyping) {
            buf.write(WaitingText.take(bindingReader));
        }
        return inserted;
    }

    @Override
    protected boolean forwardChar() {
        return takeSuggestion() || super.forwardChar();
    }

    @Override
    protected boolean endOfLine() {
        return takeSuggestion() || super.endOfLine();
    }

    private boolean takeSuggestion() {
        if (!style.colour() || buf.cursor() < buf.length()) {
            return false;
        }
        String suggestion = fence.guard(this::suggestion, "");
        buf.write(suggestion);
        return !suggestion.isEmpty();
    }
}
