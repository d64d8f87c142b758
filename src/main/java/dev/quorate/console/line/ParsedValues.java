package dev.quorate.console.line;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import java.util.List;
import java.util.Optional;

/** The values of a parsed command, for a line that is being checked or run. */
public interface ParsedValues extends PositionalWords {

    ParsedCommand parsed();

    @Override
    default CommandSpec command() {
        return parsed().command();
    }

    @Override
    default <T> T get(Argument<T> argument) {
        return parsed().get(argument);
    }

    @Override
    default <T> T get(Flag<T> flag) {
        return parsed().get(flag);
    }

    @Override
    default boolean given(Flag<?> flag) {
        return parsed().given(flag);
    }

    @Override
    default List<Word> positionals() {
        return parsed().positionals();
    }

    @Override
    default Optional<String> lastWordAsTyped() {
        return positionals().isEmpty()
                ? Optional.empty()
                : parsed().source().typed(positionals().getLast());
    }

    @Override
    default List<String> wordsAfterDashes() {
        return parsed().wordsAfterDashes();
    }

    @Override
    default boolean endsWithDashes() {
        return parsed().endsWithDashes();
    }
}
