package dev.quorate.console.line;

import dev.quorate.kernel.command.Values;
import java.util.List;

/** A bound line that keeps the words of its arguments, for a command to which their quotes matter. */
public interface PositionalWords extends Values {

    List<Word> positionals();

    @Override
    default boolean endsWithBareWord() {
        return !positionals().isEmpty() && positionals().getLast().isBare();
    }

    /** The words of {@code values}, which was bound by the {@link Binder}. */
    static List<Word> of(Values values) {
        if (values instanceof PositionalWords bound) {
            return bound.positionals();
        }
        throw new IllegalArgumentException(values.command().words() + " runs in the shell only");
    }
}
