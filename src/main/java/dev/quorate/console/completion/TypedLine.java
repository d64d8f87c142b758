package dev.quorate.console.completion;

import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.LinePart;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;

/**
 * A line up to the cursor.
 *
 * @param before the complete words of its command
 * @param typed the unfinished word, without quotes; empty if none has been started
 * @param start where that word begins in the text
 * @param quote the quote it begins with, {@link Quoting#DOLLAR} for {@code $'}, 0 for none
 * @param part the pipe or redirection that the cursor is in, with its complete words
 */
public record TypedLine(List<Word> before, String typed, int start, char quote, Optional<LinePart> part) {

    /** Stands for what the operator is about to type, so that there is always a word at the cursor. */
    private static final String CURSOR = "\u2038";

    /** Characters after which a word can begin without a space. Such a word belongs to the shell operator. */
    private static final String OPERATORS = "|&<>()`";

    /** Empty if the cursor is in a comment or directly after a shell operator. */
    public static Optional<TypedLine> of(String upToCursor) {
        List<SourceText> lines = Lexer.lex(upToCursor + CURSOR).lines();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        SourceText line = lines.getLast();
        Optional<LinePart> part = line.parts().isEmpty()
                ? Optional.empty()
                : Optional.of(line.parts().getLast());
        List<Word> words = part.map(LinePart::words).orElse(line.words());
        if (words.isEmpty() || !words.getLast().text().endsWith(CURSOR)) {
            return Optional.empty();
        }
        Word last = words.getLast();
        if (part.isEmpty() && isAfterOperator(upToCursor, last.start())) {
            return Optional.empty();
        }
        String typed = last.text().substring(0, last.text().length() - CURSOR.length());
        List<Word> before = part.isPresent() ? line.words() : words.subList(0, words.size() - 1);
        return Optional.of(
                new TypedLine(before, typed, last.start(), quote(upToCursor, last), part.map(LinePart::withoutLast)));
    }

    private static boolean isAfterOperator(String text, int start) {
        return start > 0 && OPERATORS.indexOf(text.charAt(start - 1)) >= 0;
    }

    private static char quote(String text, Word word) {
        String typed = text.substring(Math.min(word.start(), text.length()));
        if (typed.startsWith("$'")) {
            return Quoting.DOLLAR;
        }
        return typed.startsWith("'") || typed.startsWith("\"") ? typed.charAt(0) : 0;
    }

    /** {@code word} as it must be written in place of what was typed. */
    public String written(String word, boolean whole) {
        return Quoting.begun(word, quote, whole);
    }

    /** Whether the word begins with a {@code ~/} that the console expands. A word from a shell starts at 0, and would get its ~ quoted. */
    boolean beginsAtHome() {
        return typed.startsWith("~/") && quote == 0 && start > 0;
    }
}
