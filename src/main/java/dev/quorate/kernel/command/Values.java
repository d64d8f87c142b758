package dev.quorate.kernel.command;

import java.util.List;
import java.util.Optional;

/** The contents of a bound line: its command and the value of each argument and flag, including defaults. */
public interface Values {

    /** The command that was bound. */
    CommandSpec command();

    <T> T get(Argument<T> argument);

    <T> T get(Flag<T> flag);

    /**
     * Whether the last argument was typed in the console or a script, without quotes and variables. Never true for arguments of the
     * process, whose quotes a shell has removed.
     */
    default boolean endsWithBareWord() {
        return false;
    }

    /** The last argument with its quotes, as it was typed in the console or a script. Empty for arguments of the process. */
    default Optional<String> lastWordAsTyped() {
        return Optional.empty();
    }

    /** Whether the flag is given on the line. */
    boolean given(Flag<?> flag);

    /** The positional words after {@code --}, which are also bound to arguments; empty if there is no {@code --}. */
    List<String> wordsAfterDashes();

    /** Whether the line ends with {@code --}, so that the words after it are missing. */
    boolean endsWithDashes();
}
