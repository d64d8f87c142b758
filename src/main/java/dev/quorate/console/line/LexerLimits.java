package dev.quorate.console.line;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.Locale;

/** Ends the splitting of a text before its words, which take many times its size, fill the memory. */
final class LexerLimits {

    private static final int MAX_WORDS = 100_000;
    private static final int MAX_ON_ONE_LINE = 100_000;

    private int line;
    private int commands;

    /** Counts {@code word}, which follows {@code before} words of its command. */
    void count(Word word, int before) {
        if (before == 0) {
            commands = word.line() == line ? commands + 1 : 1;
            line = word.line();
        }
        if (before >= MAX_WORDS) {
            throw refusal(word, String.format(Locale.ROOT, "a command can have at most %,d words", MAX_WORDS));
        }
        if (commands > MAX_ON_ONE_LINE) {
            throw refusal(word, String.format(Locale.ROOT, "a line can have at most %,d commands", MAX_ON_ONE_LINE));
        }
    }

    private static OperatorException refusal(Word word, String limit) {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, "line " + word.line() + ": " + limit, "split the line");
    }
}
