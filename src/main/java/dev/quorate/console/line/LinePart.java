package dev.quorate.console.line;

import java.util.List;
import java.util.Map;

/**
 * A pipe or a redirection behind the command of a line.
 *
 * @param operator the {@code |}, {@code >} or {@code >>} that begins it
 * @param words what follows: for {@link Kind#SHELL} one word that holds the text as it was typed
 */
public record LinePart(Kind kind, Word operator, List<Word> words) {

    /** What a part does with the output before it. */
    public enum Kind {
        /** {@code | where ...}: changes the rows of a table. */
        FILTER,
        /** {@code | command}: passes the output to the system's shell. */
        SHELL,
        /** {@code > file}. */
        WRITE,
        /** {@code >> file}. */
        APPEND
    }

    public LinePart {
        words = List.copyOf(words);
    }

    /** The same part before its last word. */
    public LinePart withoutLast() {
        return new LinePart(kind, operator, words.subList(0, words.size() - 1));
    }

    /** The same, with the {@code values} of its variables. */
    LinePart filled(Map<String, String> values) {
        return new LinePart(
                kind, operator, words.stream().map(word -> word.filled(values)).toList());
    }

    /** The same, with {@code values} for some of its variables, to be checked before the others are known. */
    LinePart assuming(Map<String, String> values) {
        return new LinePart(
                kind,
                operator,
                words.stream().map(word -> word.assuming(values)).toList());
    }
}
