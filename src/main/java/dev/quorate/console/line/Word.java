package dev.quorate.console.line;

import dev.quorate.base.environment.UserHome;
import dev.quorate.kernel.command.ValueType;
import java.util.List;
import java.util.Map;

/**
 * A word of a line.
 *
 * @param text the word without quotes and escapes
 * @param start where it begins in the text it was read from
 * @param end where it ends, exclusive
 * @param line line of its first character, from 1
 * @param column column of its first character, from 1
 * @param quoted whether any part was quoted or escaped, or is the value of a variable
 * @param data whether it begins with the value of a variable, so that it is never a command or a flag
 * @param unsafeToReparse whether the value of a variable in it would change its meaning if it were parsed again
 * @param open its variables whose values are not known yet
 */
public record Word(
        String text,
        int start,
        int end,
        int line,
        int column,
        boolean quoted,
        boolean data,
        boolean unsafeToReparse,
        List<OpenVariable> open) {

    public Word {
        open = List.copyOf(open);
    }

    /** A word without variables. */
    Word(String text, int start, int end, int line, int column, boolean quoted) {
        this(text, start, end, line, column, quoted, false, false, List.of());
    }

    /** A word that needs no parsing, such as an argument of the process: the {@code index}th, from 0. */
    static Word whole(String text, int index) {
        return new Word(text, 0, text.length(), 1, index + 1, false);
    }

    /**
     * Whether it is an argument that was typed in the console or a script, without quotes and variables. One that was read from a
     * line never begins at 0; one that was given whole always does.
     */
    boolean isBare() {
        return !quoted && start > 0;
    }

    /** Its text as a value of {@code type}. As in a shell, a path may begin with {@code ~/} for the home directory. */
    public String as(ValueType<?> type) {
        return type.isPath() && isBare() && text.startsWith("~/") ? UserHome.ofThisProcess() + text.substring(1) : text;
    }

    /** Whether part of its text is not known yet. */
    public boolean isOpen() {
        return !open.isEmpty();
    }

    /** The word with the {@code values} of its variables. It stays one word, whatever they are. */
    public Word filled(Map<String, String> values) {
        return isOpen()
                ? new Word(
                        OpenVariable.fill(text, open, values),
                        start,
                        end,
                        line,
                        column,
                        quoted,
                        data,
                        unsafeToReparse || OpenVariable.areUnsafeToReparse(open, values),
                        List.of())
                : this;
    }

    /** The word with {@code values} for some of its variables, to be checked before the others are known. */
    Word assuming(Map<String, String> values) {
        return isOpen()
                ? new Word(
                        OpenVariable.assume(text, open, values),
                        start,
                        end,
                        line,
                        column,
                        quoted,
                        data,
                        unsafeToReparse || OpenVariable.areUnsafeToReparse(open, values),
                        OpenVariable.without(open, values))
                : this;
    }

    /** Written out: the JVM takes milliseconds to generate this for a record, and every start uses it. */
    @Override
    public int hashCode() {
        return 31 * text.hashCode() + column;
    }
}
