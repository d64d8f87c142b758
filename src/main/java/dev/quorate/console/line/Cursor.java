package dev.quorate.console.line;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import org.jspecify.annotations.Nullable;

/** A position in a text that is read from beginning to end, with its line and column. */
final class Cursor {

    private final String source;
    private int position;
    private int line = 1;
    private int lineStart;

    Cursor(String source) {
        this.source = source;
    }

    String source() {
        return source;
    }

    int position() {
        return position;
    }

    int line() {
        return line;
    }

    int column() {
        return position - lineStart + 1;
    }

    boolean atEnd() {
        return position >= source.length();
    }

    char character() {
        return source.charAt(position);
    }

    /** Whether {@code text} begins at this position. */
    boolean sees(String text) {
        return source.startsWith(text, position);
    }

    /** Returns the character at this position and moves past it. */
    char take() {
        char character = source.charAt(position);
        if (character == '\n') {
            line++;
            lineStart = position + 1;
        }
        position++;
        return character;
    }

    void skipTo(int target) {
        while (position < target) {
            take();
        }
    }

    /**
     * The text from {@code begin} to {@code end} without the blanks at its end. One that a backslash precedes is part of the
     * last word and stays.
     */
    String withoutSpacesAtEnd(int begin, int end) {
        String text = source.substring(begin, end);
        int last = text.stripTrailing().length();
        int backslashes = 0;
        while (backslashes < last && text.charAt(last - backslashes - 1) == '\\') {
            backslashes++;
        }
        boolean escaped = backslashes % 2 == 1 && (text.startsWith(" ", last) || text.startsWith("\t", last));
        return text.substring(0, escaped ? last + 1 : last);
    }

    Finding fault(String message, @Nullable String hint) {
        return fault(new Position(line, column()), message, hint);
    }

    static Finding fault(Position position, String message, @Nullable String hint) {
        return Finding.blocker(message, hint == null ? "" : hint).at(position);
    }
}
