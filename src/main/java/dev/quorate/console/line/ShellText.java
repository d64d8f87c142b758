package dev.quorate.console.line;

import dev.quorate.console.line.Lexed.Unfinished;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the end of a command for the system's shell. It ends as it would there: at a {@code ;} or a line end that is not in
 * quotes, in parentheses, or in a loop, and after its here-documents. The text itself is passed on as it was typed.
 */
final class ShellText {

    private static final String ENDS_OF_WORDS = " \t\n;|&()<>";
    private static final Set<String> OPENING = Set.of("for", "while", "until", "if", "case", "{");
    private static final Set<String> CLOSING = Set.of("done", "fi", "esac", "}");

    /** Words after which a command begins. */
    private static final Set<String> BEFORE_COMMANDS =
            Set.of("while", "until", "if", "{", "do", "then", "else", "elif", "!");

    /** {@code <<END} or {@code <<-END}, but not {@code <<<}. */
    private static final Pattern DOCUMENT = Pattern.compile("(?<!<)<<(-?)[ \\t]*('[^']*'|\"[^\"]*\"|[^\\s;|&<>()]+)");

    /**
     * Where a text ends.
     *
     * @param unfinished what is still open there
     */
    record End(int position, Optional<Unfinished> unfinished) {}

    /** @param tabsStripped whether tabs may precede {@code delimiter}, the line after the text */
    private record Document(String delimiter, boolean tabsStripped) {

        boolean endsWith(String line) {
            return (tabsStripped ? line.replaceFirst("^\t+", "") : line).equals(delimiter);
        }
    }

    private final String source;
    private final int begin;
    private final List<Document> documents = new ArrayList<>();
    private int position;
    private int parentheses;
    private int blocks;
    private boolean atCommand = true;

    private ShellText(String source, int position) {
        this.source = source;
        this.begin = position;
        this.position = position;
    }

    /**
     * The end of the text that begins at {@code position}.
     *
     * @param endsAtJob whether a last {@code &} belongs to the whole line instead of the text
     */
    static End endOf(String source, int position, boolean endsAtJob) {
        return new ShellText(source, position).end(endsAtJob);
    }

    private boolean startsJob() {
        return "&|<>".indexOf(source.charAt(position - 1)) < 0 && ShellOperators.startsJob(source, position);
    }

    private End end(boolean endsAtJob) {
        while (position < source.length()) {
            char character = source.charAt(position);
            if (character == ';' || character == '\n' || endsAtJob && startsJob()) {
                if (parentheses + blocks + documents.size() == 0) {
                    return new End(position, Optional.empty());
                }
            }
            Optional<Unfinished> open = next();
            if (open.isPresent()) {
                return new End(source.length(), open);
            }
        }
        return new End(position, open());
    }

    private Optional<Unfinished> open() {
        if (!documents.isEmpty()) {
            return Optional.of(Unfinished.HERE_DOCUMENT);
        }
        return parentheses + blocks > 0 ? Optional.of(Unfinished.BLOCK) : Optional.empty();
    }

    /** Moves past the word or the character here. Returns what is unfinished in it. */
    private Optional<Unfinished> next() {
        char character = source.charAt(position);
        if (character == '\n' && !documents.isEmpty()) {
            return skipDocuments();
        }
        return ENDS_OF_WORDS.indexOf(character) < 0 ? word() : between(character);
    }

    private Optional<Unfinished> between(char character) {
        if (character == '(') {
            parentheses++;
        } else if (character == ')' && parentheses > 0) {
            parentheses--;
        } else if (character == '<') {
            announce();
        }
        atCommand |= "\n;|&()".indexOf(character) >= 0;
        position++;
        return Optional.empty();
    }

    /** Notes the here-document whose {@code <<} is here, if there is one. */
    private void announce() {
        Matcher document =
                DOCUMENT.matcher(source).region(position, source.length()).useTransparentBounds(true);
        if (document.lookingAt() && !inArithmetic()) {
            String delimiter = document.group(2).replaceAll("['\"\\\\]", "");
            documents.add(new Document(delimiter, !document.group(1).isEmpty()));
        }
    }

    /** Whether {@code <<} shifts a number here. */
    private boolean inArithmetic() {
        String before = source.substring(begin, position);
        return before.lastIndexOf("((") > before.lastIndexOf("))");
    }

    /** Moves from the end of a line past the here-documents below it. */
    private Optional<Unfinished> skipDocuments() {
        while (!documents.isEmpty()) {
            if (position >= source.length()) {
                return Optional.of(Unfinished.HERE_DOCUMENT);
            }
            int start = position + 1;
            int end = source.indexOf('\n', start);
            position = end < 0 ? source.length() : end;
            if (documents.getFirst().endsWith(source.substring(start, position))) {
                documents.removeFirst();
            }
        }
        return Optional.empty();
    }

    private Optional<Unfinished> word() {
        int start = position;
        if (source.charAt(start) == '#') {
            int end = source.indexOf('\n', start);
            position = end < 0 ? source.length() : end;
            return Optional.empty();
        }
        while (position < source.length() && ENDS_OF_WORDS.indexOf(source.charAt(position)) < 0) {
            Optional<Unfinished> open = character(source.charAt(position));
            if (open.isPresent()) {
                return open;
            }
        }
        if (atCommand) {
            keyword(source.substring(start, position));
        }
        return Optional.empty();
    }

    private void keyword(String word) {
        if (OPENING.contains(word)) {
            blocks++;
        } else if (CLOSING.contains(word) && blocks > 0) {
            blocks--;
        }
        atCommand = BEFORE_COMMANDS.contains(word);
    }

    private Optional<Unfinished> character(char character) {
        return switch (character) {
            case '\\' -> skipTo(position + 1 < source.length() ? position + 1 : -1, Unfinished.ESCAPE);
            case '\'' -> skipTo(source.indexOf('\'', position + 1), Unfinished.SINGLE_QUOTE);
            case '"' -> skipTo(closing('"'), Unfinished.DOUBLE_QUOTE);
            case '`' -> skipTo(closing('`'), Unfinished.BLOCK);
            default -> skipTo(position, Unfinished.BLOCK);
        };
    }

    /** The position of the {@code quote} that closes the one here; -1 if there is none. */
    private int closing(char quote) {
        int index = position + 1;
        while (index >= 0 && index < source.length()) {
            if (source.charAt(index) == quote) {
                return index;
            }
            if (quote == '"' && source.startsWith("$(", index)) {
                index = new ShellText(source, index + 1).endOfParentheses();
            } else {
                index += source.charAt(index) == '\\' ? 2 : 1;
            }
        }
        return -1;
    }

    /** The position after the parentheses that open here, with the quotes in them; -1 if they are not closed. */
    private int endOfParentheses() {
        do {
            if (position >= source.length() || next().isPresent()) {
                return -1;
            }
        } while (parentheses > 0);
        return position;
    }

    /** Moves past {@code last}, the last character of what begins here; {@code open} is unfinished if there is none. */
    private Optional<Unfinished> skipTo(int last, Unfinished open) {
        position = last + 1;
        return last < 0 ? Optional.of(open) : Optional.empty();
    }
}
