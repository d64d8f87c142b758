package dev.quorate.console.line;

import dev.quorate.base.failure.Nearest;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.UndeclaredWords;
import dev.quorate.kernel.command.ValueTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces an unknown word with what was probably meant, so that the secrets of a mistyped line are hidden too.
 *
 * @param corrects whether an unknown command word is replaced with the nearest one that may take a secret; otherwise it is
 *     skipped
 */
public record GuessedWords(boolean corrects) implements UnknownWords {

    @Override
    public CommandNode command(CommandNode group, Word word, List<CommandNode> candidates) {
        if (!corrects) {
            return group;
        }
        List<String> known = group.children().stream()
                .filter(child -> child.commands().stream().anyMatch(GuessedWords::takesSecret))
                .map(CommandNode::word)
                .toList();
        return Nearest.to(word.text(), known).flatMap(group::child).orElse(group);
    }

    /**
     * Returns a flag of the same name from any command. If there is none, returns a flag with a secret value if the name
     * suggests one, otherwise the nearest flag that takes a password, otherwise a flag without a value.
     */
    @Override
    public Flag<?> flag(CommandNode node, Word word, String name) {
        List<Flag<?>> known = known(node);
        Optional<Flag<?>> same = Scan.flagIn(known, name);
        if (same.isPresent()) {
            return same.get();
        }
        Secrecy byName = UndeclaredWords.ofFlag(name);
        if (!byName.equals(Secrecy.NONE)) {
            return Flag.optional(name.replaceFirst("^-+", ""), ValueTypes.BYTES.keeping(byName), "");
        }
        return Nearest.to(name, known.stream().map(Flag::toString).toList())
                .flatMap(nearest -> Scan.flagIn(known, nearest))
                .filter(flag -> flag.type().secrecy().holdsPassword())
                .orElseGet(() -> Flag.bool(name, ""));
    }

    private static boolean takesSecret(CommandSpec command) {
        return Stream.concat(
                        command.arguments().stream().map(Argument::type),
                        command.flags().stream().map(Flag::type))
                .anyMatch(type -> !type.secrecy().equals(Secrecy.NONE));
    }

    private static List<Flag<?>> known(CommandNode node) {
        List<Flag<?>> known = new ArrayList<>(GlobalOptions.ALL);
        known.addAll(StartOptions.flags());
        node.commands().forEach(command -> known.addAll(command.flags()));
        return known;
    }
}
