package dev.quorate.kernel.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses a command as the console does, for code that compares commands without running them. */
@FunctionalInterface
public interface CommandParser {

    /**
     * A command, however it was spelled.
     *
     * @param name as declared
     * @param flags the values of the flags that were given, by their declared names
     */
    record Command(String name, List<String> arguments, Map<String, List<String>> flags) {}

    /** Empty if {@code text} is not a valid command. */
    Optional<Command> parse(String text);

    /** What is known to be harmless of the command {@code text}. */
    default String harmless(String text) {
        return Secrecy.HIDDEN;
    }
}
