package dev.quorate.kernel.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a line has before the word that is being completed.
 *
 * @param arguments the words of its arguments
 * @param flags the last word given to each of the command's own flags
 */
public record TypedWords(List<String> arguments, Map<Flag<?>, String> flags) {

    public static final TypedWords NONE = new TypedWords(List.of(), Map.of());

    public Optional<String> of(Flag<?> flag) {
        return Optional.ofNullable(flags.get(flag));
    }
}
