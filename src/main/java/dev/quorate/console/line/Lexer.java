package dev.quorate.console.line;

import dev.quorate.console.line.Lexed.Unfinished;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import dev.quorate.kernel.output.RawText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Splits a text into lines and words as {@code sh} does, without its expansions. Single quotes keep everything; double
 * quotes keep everything but a backslash before {@code " \ $ `}; {@code $'…'} has bash's escapes for any byte; a backslash
 * keeps the next character. {@code #} at the start of a word begins a comment. A backslash at the end of a line joins it
 * with the next. Line ends and {@code ;} end a line, and {@code <<END} gives it the text below as its input. {@code |},
 * {@code >} and {@code >>} begin a {@link LinePart}, and {@code !} before a line passes the line to the system's shell.
 * At the prompt, a last word {@code &} makes the line a job.
 * Other shell operators and unusual spaces outside quotes are errors; {@code *} and {@code ~} are ordinary characters.
 */
public final class Lexer {

    private static final char REPLACED = '\ufffd';

    private final Cursor cursor;
    private final @Nullable VariableText variables;
    private final HereDocuments documents;

    private final List<SourceText> lines = new ArrayList<>();
    private final List<Finding> faults = new ArrayList<>();
    private final LineWords words;
    private final StringBuilder text = new StringBuilder();

    private int wordStart = -1;
    private int wordLine;
    private int wordColumn;
    private boolean quoted;
    private boolean data;
    private int begin;
    private boolean refused;
    private @Nullable Finding document;
    private boolean nul;
    private @Nullable Unfinished unfinished;

    private Lexer(String source, @Nullable ScriptVariables values) {
        cursor = new Cursor(source);
        words = new LineWords(Optional.ofNullable(values).map(_ -> new LexerLimits()));
        variables = values == null ? null : new VariableText(cursor, values, faults);
        documents = new HereDocuments(cursor, variables, faults);
    }

    /** Reads what is typed at the prompt. */
    public static Lexed lex(String source) {
        return new Lexer(source, null).run();
    }

    /**
     * Reads a typed line that is about to run. U+FFFD is an error, because a terminal puts it in place of bytes that are not
     * UTF-8.
     */
    public static Lexed lexTyped(String source) {
        Lexer lexer = new Lexer(source, null);
        int replaced = source.indexOf(REPLACED);
        if (replaced >= 0) {
            Cursor place = new Cursor(source);
            place.skipTo(replaced);
            lexer.faults.add(place.fault(
                    "the input is not valid UTF-8",
                    "write a raw byte as $'\\xHH', or the replacement character as $'\\ufffd'"));
        }
        return lexer.run();
    }

    /** Reads a script and replaces the variables that are known. A value is never split into words. */
    public static Lexed lex(String source, ScriptVariables variables) {
        return new Lexer(source, variables).run();
    }

    private Lexed run() {
        while (!cursor.atEnd()) {
            step(cursor.character());
        }
        endLine();
        readDocuments();
        return new Lexed(lines, faults, Optional.ofNullable(unfinished));
    }

    private void step(char character) {
        if (words.compares(character, wordStart >= 0)) {
            comparison();
            return;
        }
        switch (character) {
            case '\n', ';' -> {
                endLine();
                cursor.take();
                if (character == '\n') {
                    readDocuments();
                }
                begin = cursor.position();
            }
            case ' ', '\t', '\r' -> {
                endWord();
                cursor.take();
            }
            case '#' -> comment();
            case '\\' -> escape();
            case '\'' -> singleQuotes();
            case '"' -> doubleQuotes();
            case '$' -> dollar();
            case '|', '&', '<', '>', '(', ')', '`' -> operator();
            case '!' -> exclamation();
            default -> {
                if (Character.getType(character) == Character.SPACE_SEPARATOR) {
                    unusualSpace(character);
                } else {
                    take();
                }
            }
        }
    }

    /** Text from a web page has such spaces. As part of a word, one would make the end of a range of {@code --prefix}. */
    private void unusualSpace(char space) {
        refuse(cursor.fault(
                "%s (U+%04X) outside quotes".formatted(Character.getName(space).toLowerCase(Locale.ROOT), (int) space),
                "replace it with an ordinary space, or quote it if it is part of a value"));
        skip(1);
    }

    private void refuse(Finding fault) {
        if (!refused) {
            faults.add(fault);
            refused = true;
        }
        endWord();
    }

    private void comment() {
        if (wordStart >= 0) {
            take();
            return;
        }
        while (!cursor.atEnd() && cursor.character() != '\n') {
            cursor.take();
        }
    }

    private void escape() {
        if (cursor.sees("\\\n") || cursor.sees("\\\r\n")) {
            cursor.skipTo(cursor.source().indexOf('\n', cursor.position()) + 1);
            return;
        }
        beginWord();
        if (cursor.position() + 1 == cursor.source().length()) {
            unfinish(Unfinished.ESCAPE, "unexpected end of input after a backslash");
            cursor.take();
            return;
        }
        quoted = true;
        cursor.take();
        take();
    }

    private void singleQuotes() {
        beginWord();
        quoted = true;
        int close = cursor.source().indexOf('\'', cursor.position() + 1);
        if (close < 0) {
            unfinish(Unfinished.SINGLE_QUOTE, "missing closing single quote");
        }
        cursor.take();
        takeTo(close < 0 ? cursor.source().length() : close);
        skip(1);
    }

    private void dollar() {
        if (cursor.sees("$'")) {
            ansiQuotes();
        } else if (cursor.sees("$(")) {
            operator();
        } else if (!variable()) {
            take();
        }
    }

    private void ansiQuotes() {
        beginWord();
        quoted = true;
        AnsiQuotes.Read read = AnsiQuotes.read(cursor.source(), cursor.position() + 2);
        if (!read.closed()) {
            unfinish(Unfinished.ANSI_QUOTE, "missing closing quote after $'");
        }
        text.append(read.text());
        for (AnsiQuotes.Slip slip : read.slips()) {
            cursor.skipTo(slip.position());
            faults.add(cursor.fault(slip.message(), slip.hint()));
        }
        cursor.skipTo(read.end());
    }

    private void doubleQuotes() {
        beginWord();
        quoted = true;
        Finding open = cursor.fault("missing closing double quote", null);
        cursor.take();
        while (!cursor.atEnd() && cursor.character() != '"') {
            insideDoubleQuotes(cursor.character());
        }
        if (cursor.atEnd()) {
            unfinished = Unfinished.DOUBLE_QUOTE;
            faults.add(open);
        }
        skip(1);
    }

    private void insideDoubleQuotes(char character) {
        if (character == '\\' && cursor.position() + 1 < cursor.source().length()) {
            escapeInDoubleQuotes();
        } else if (character != '$' || !variable()) {
            take();
        }
    }

    private void escapeInDoubleQuotes() {
        switch (cursor.source().charAt(cursor.position() + 1)) {
            case '"', '\\', '$', '`' -> {
                cursor.take();
                take();
            }
            case '\n' -> skip(2);
            default -> takeTo(cursor.position() + 2);
        }
    }

    /** Replaces the variable that begins here. Returns false if the dollar sign is an ordinary character. */
    private boolean variable() {
        beginWord();
        boolean first = text.isEmpty();
        boolean filled = variables != null && variables.fill(text);
        quoted |= filled;
        data |= filled && first;
        return filled;
    }

    /** Reports only the first operator of a line, because the words after it were probably meant for the shell too. */
    private void operator() {
        String operator = ShellOperators.at(cursor);
        if (variables == null
                && wordStart < 0
                && !words.isEmpty()
                && ShellOperators.startsJob(cursor.source(), cursor.position())) {
            words.background(symbol(operator).start());
            return;
        }
        if (operator.equals("<<")) {
            endWord();
            Finding here = cursor.fault("<< needs a command that reads the text", null);
            if (document != null) {
                faults.add(cursor.fault("a command can have only one << text", "remove this <<"));
            }
            document = here;
            documents.announce(lines.size());
            return;
        }
        Optional<LinePart.Kind> part = afterDescriptor(operator) ? Optional.empty() : words.begins(operator, cursor);
        if (part.isPresent()) {
            begin(part.get(), operator);
            return;
        }
        refuse(refusal(operator));
        skip(operator.length());
    }

    private void begin(LinePart.Kind part, String operator) {
        endWord();
        words.begin(part, symbol(operator));
        if (part == LinePart.Kind.SHELL) {
            shellText(true);
        }
    }

    /** Takes {@code text}, which is at the cursor, as a word. */
    private Word symbol(String text) {
        int start = cursor.position();
        Word word = new Word(text, start, start + text.length(), cursor.line(), cursor.column(), false);
        skip(text.length());
        return word;
    }

    /** Takes the rest of the line as one word, exactly as it was typed. */
    private void shellText(boolean endsAtJob) {
        while (cursor.sees(" ") || cursor.sees("\t")) {
            cursor.take();
        }
        ShellText.End end = ShellText.endOf(cursor.source(), cursor.position(), endsAtJob);
        end.unfinished().ifPresent(what -> unfinish(what, "the shell command is incomplete"));
        String typed = cursor.withoutSpacesAtEnd(cursor.position(), end.position());
        if (!typed.isEmpty()) {
            words.add(symbol(typed));
        }
        cursor.skipTo(end.position());
    }

    private void exclamation() {
        if (wordStart >= 0 || !words.isEmpty()) {
            take();
            return;
        }
        words.add(symbol("!"));
        shellText(variables == null);
    }

    private void comparison() {
        endWord();
        beginWord();
        while (!cursor.atEnd() && words.compares(cursor.character(), false)) {
            text.append(cursor.take());
        }
        endWord();
    }

    /** Whether {@code operator} redirects the file descriptor whose number is before it, as in {@code 2>}. */
    private boolean afterDescriptor(String operator) {
        return ShellOperators.redirects(operator)
                && wordStart >= 0
                && !quoted
                && text.toString().matches("[0-9]+");
    }

    private Finding refusal(String operator) {
        if (!afterDescriptor(operator)) {
            return cursor.fault(ShellOperators.message(operator), ShellOperators.hint(operator));
        }
        String whole = text + operator;
        text.setLength(0);
        int column = wordColumn;
        wordStart = -1;
        return Cursor.fault(new Position(wordLine, column), ShellOperators.message(whole), ShellOperators.hint(whole));
    }

    private void beginWord() {
        if (wordStart < 0) {
            wordStart = cursor.position();
            wordLine = cursor.line();
            wordColumn = cursor.column();
        }
    }

    private void endWord() {
        if (wordStart < 0) {
            return;
        }
        List<OpenVariable> open = variables == null ? List.of() : variables.takeOpen();
        boolean unsafeToReparse = variables != null && variables.takeUnsafeToReparse();
        String word = open.isEmpty() ? RawText.normal(text.toString()) : text.toString();
        words.add(new Word(
                word, wordStart, cursor.position(), wordLine, wordColumn, quoted, data, unsafeToReparse, open));
        text.setLength(0);
        wordStart = -1;
        quoted = false;
        data = false;
    }

    private void endLine() {
        endWord();
        if (!words.isEmpty()) {
            lines.add(words.take(cursor, begin));
        } else if (document != null) {
            faults.add(document);
        }
        document = null;
        refused = false;
    }

    private void readDocuments() {
        if (documents.areAnnounced() && !documents.read(this::give)) {
            unfinished = Unfinished.HERE_DOCUMENT;
        }
    }

    private void give(int line, String document, boolean unsafeToReparse, List<OpenVariable> open) {
        if (line < lines.size()) {
            lines.set(line, lines.get(line).withInput(document, unsafeToReparse, open));
        }
    }

    private void unfinish(Unfinished what, String message) {
        unfinished = what;
        faults.add(cursor.fault(message, null));
    }

    /**
     * Takes the character literally. A NUL is an error: nobody types one in a key, and a file that contains one is not text.
     */
    private void take() {
        beginWord();
        if (cursor.character() == 0 && !nul) {
            nul = true;
            faults.add(cursor.fault("a NUL byte is not allowed here", "write a NUL byte as $'\\x00'"));
        }
        text.append(cursor.take());
    }

    private void takeTo(int end) {
        while (cursor.position() < end) {
            take();
        }
    }

    private void skip(int count) {
        cursor.skipTo(Math.min(cursor.position() + count, cursor.source().length()));
    }
}
