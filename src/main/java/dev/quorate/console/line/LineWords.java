package dev.quorate.console.line;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the words of one line: those of its command, then those of each pipe and redirection. */
final class LineWords {

    /** The characters of operators such as {@code >=} in {@code | where}. */
    private static final String COMPARING = "=!<>~";

    /** The first words of lines that have a condition. */
    private static final Set<String> CONDITIONAL = Set.of("if", "else", "assert", "wait");

    private final Optional<LexerLimits> limits;
    private final List<Word> command = new ArrayList<>();
    private final List<LinePart> parts = new ArrayList<>();
    private LinePart.@Nullable Kind kind;
    private @Nullable Word operator;
    private List<Word> current = command;
    private int ampersand = -1;

    /** The position after the {@code ;} that ended the last line, if that line had a command for the shell. */
    private int afterShell = -1;

    /** @param limits empty at the prompt, where reading a text must not fail */
    LineWords(Optional<LexerLimits> limits) {
        this.limits = limits;
    }

    boolean isEmpty() {
        return command.isEmpty();
    }

    void add(Word word) {
        limits.ifPresent(each -> each.count(word, current.size()));
        current.add(word);
    }

    /** The part that begins with {@code symbol}, which is at {@code cursor}; empty if it is not supported here. */
    Optional<LinePart.Kind> begins(String symbol, Cursor cursor) {
        if (command.isEmpty()) {
            return Optional.empty();
        }
        return switch (symbol) {
            case ">" -> Optional.of(LinePart.Kind.WRITE);
            case ">>" -> Optional.of(LinePart.Kind.APPEND);
            case "|" ->
                Optional.of(
                        FilterWords.begin(cursor.source(), cursor.position() + 1)
                                ? LinePart.Kind.FILTER
                                : LinePart.Kind.SHELL);
            default -> Optional.empty();
        };
    }

    void begin(LinePart.Kind next, Word symbol) {
        endPart();
        kind = next;
        operator = symbol;
        current = new ArrayList<>();
    }

    private void endPart() {
        if (kind != null && operator != null) {
            parts.add(new LinePart(kind, operator, current));
        }
        kind = null;
    }

    /**
     * Whether {@code character} is part of an operator of {@code | where} or of a condition, and not of a word or a
     * redirection.
     *
     * @param inWord whether a word has begun
     */
    boolean compares(char character, boolean inWord) {
        if (kind == null) {
            return beginsCondition() && (inWord ? "<>" : "=!<>").indexOf(character) >= 0;
        }
        return kind == LinePart.Kind.FILTER
                && current.size() == (inWord ? 1 : 2)
                && current.getFirst().text().equals(FilterWords.WHERE)
                && COMPARING.indexOf(character) >= 0;
    }

    private boolean beginsCondition() {
        return !command.isEmpty()
                && !command.getFirst().quoted()
                && CONDITIONAL.contains(command.getFirst().text());
    }

    /** Makes the line a job, because it has an {@code &} at {@code position}. */
    void background(int position) {
        ampersand = position;
    }

    /** The line that was typed from {@code begin} up to {@code cursor}. The next one begins. */
    SourceText take(Cursor cursor, int begin) {
        endPart();
        boolean background = ampersand >= 0;
        String text = cursor.withoutSpacesAtEnd(begin, background ? ampersand : cursor.position())
                .stripLeading();
        SourceText line = new SourceText(
                command, text, Optional.empty(), false, List.of(), parts, background, begin == afterShell);
        afterShell = cursor.sees(";") && !line.forShell().isEmpty() ? cursor.position() + 1 : -1;
        ampersand = -1;
        command.clear();
        parts.clear();
        current = command;
        return line;
    }
}
