package dev.quorate.console.completion.script;

import dev.quorate.console.line.CommandNode;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import java.util.ArrayList;
import java.util.List;

/**
 * What is possible at one position in the tree of command words.
 *
 * @param path the words that lead there, empty at the beginning
 * @param words the command words that may follow, with descriptions
 * @param also aliases of such words, which are understood but not proposed
 * @param flags with their dashes, and with descriptions
 * @param kinds {@code NAME=KIND} for each flag that takes a value, and for each argument by its position from 1 ({@code *}
 *     for all remaining ones). The kind is {@code file}, {@code directory}, {@code live} for values that the program must be
 *     asked for, {@code :a b} for choices, or empty if nothing can be proposed
 */
record CommandPosition(String path, List<Entry> words, List<String> also, List<Entry> flags, List<String> kinds) {

    /** @param about a short description */
    record Entry(String name, String about) {}

    /** The positions of {@code node} and of all nodes below it. */
    static List<CommandPosition> from(CommandNode node, List<Flag<?>> flagsAtTheBeginning) {
        List<CommandPosition> places = new ArrayList<>();
        List<Flag<?>> flags = node.command().map(CommandSpec::flags).orElse(flagsAtTheBeginning);
        places.add(of(node, flags));
        for (CommandNode child : node.children()) {
            if (child.listed() || isAlias(child)) {
                places.addAll(from(child, List.of()));
            }
        }
        return places;
    }

    /** What is possible everywhere. */
    static CommandPosition everywhere(List<Flag<?>> options) {
        return new CommandPosition("", List.of(), List.of(), entries(options), kinds(options, List.of()));
    }

    private static CommandPosition of(CommandNode node, List<Flag<?>> flags) {
        List<Entry> words = node.listedChildren().stream()
                .map(child -> new Entry(child.word(), child.about()))
                .toList();
        List<String> also = node.children().stream()
                .filter(CommandPosition::isAlias)
                .map(CommandNode::word)
                .toList();
        List<Argument<?>> arguments = node.command().map(CommandSpec::arguments).orElse(List.of());
        return new CommandPosition(node.path(), words, also, entries(flags), kinds(flags, arguments));
    }

    private static boolean isAlias(CommandNode node) {
        return !node.listed()
                && node.command().filter(command -> !command.hidden()).isPresent();
    }

    private static List<Entry> entries(List<Flag<?>> flags) {
        return flags.stream()
                .filter(flag -> !flag.hidden())
                .map(flag -> new Entry("--" + flag.name(), flag.description()))
                .toList();
    }

    private static List<String> kinds(List<Flag<?>> flags, List<Argument<?>> arguments) {
        List<String> kinds = new ArrayList<>();
        for (Flag<?> flag : flags) {
            if (flag.takesWord()) {
                String kind = "=" + kind(flag.type());
                kinds.add("--" + flag.name() + kind);
                flag.shortName().ifPresent(letter -> kinds.add("-" + letter + kind));
            }
        }
        for (int index = 0; index < arguments.size(); index++) {
            Argument<?> argument = arguments.get(index);
            String position = argument.max() == Integer.MAX_VALUE ? "*" : Integer.toString(index + 1);
            kinds.add(position + "=" + kind(argument.type()));
        }
        return kinds;
    }

    private static String kind(ValueType<?> type) {
        if (!type.choices().isEmpty()) {
            return ":" + String.join(" ", type.choices());
        }
        return switch (type.completes()) {
            case VALUE, NOTHING, CHOICE -> "";
            case OPTION -> ""; // a shell would put a space after the =
            case FILE -> "file";
            case DIRECTORY -> "directory";
            case KEY,
                    MEMBER,
                    ENDPOINT,
                    CONTEXT,
                    CLUSTER,
                    LEASE,
                    KUBE_RESOURCE,
                    KUBE_OBJECT,
                    KUBE_NAMESPACE,
                    REVISION,
                    USER,
                    ROLE,
                    HOST,
                    HOSTS,
                    CONDITION,
                    CERTIFICATE,
                    SNAPSHOT,
                    SETTING,
                    RUNBOOK,
                    COMMAND -> "live";
        };
    }
}
