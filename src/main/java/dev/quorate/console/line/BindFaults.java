package dev.quorate.console.line;

import dev.quorate.base.failure.Nearest;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates the messages for invalid lines, and suggests what was probably meant. */
public final class BindFaults {

    private static final Set<String> STATEMENTS = Set.of("if", "else", "for", "let", "on-error", "include");

    private static final Set<String> ABOUT_A_CLUSTER = Set.of("Certificates", "Hosts", "Space");

    private BindFaults() {}

    static BindException unknownCommand(CommandNode group, Word word) {
        if (word.data()) {
            return new BindException(
                    word,
                    "a variable cannot be used as a command name",
                    "write the command name literally, and use variables only in its arguments");
        }
        List<String> known =
                group.listedChildren().stream().map(CommandNode::word).toList();
        String message = "unknown command \"" + under(group, word.text()) + "\"";
        Optional<String> advice = LegacySpellings.advice(under(group, word.text()));
        if (advice.isPresent()) {
            return new BindException(word, message, advice.get());
        }
        if (STATEMENTS.contains(word.text()) && group.path().isEmpty()) {
            return new BindException(
                    word,
                    word.text() + " is a script statement, not a command",
                    "put it in a script and use run FILE; for the script syntax, see help run");
        }
        if (group.first(word.text()).isPresent()) {
            return new BindException(word, message, "did you mean " + word.text() + "?");
        }
        List<String> longer = endingWith(group, word.text());
        if (!longer.isEmpty()) {
            return new BindException(word, message, didYouMean(longer));
        }
        Optional<String> nearest = Nearest.to(word.text(), known);
        if (nearest.isPresent()) {
            return new BindException(word, message, "did you mean " + under(group, nearest.get()) + "?");
        }
        if (group.path().isEmpty()) {
            return new BindException(word, message, "to list the commands, run help");
        }
        return new BindException(
                word, message, "the subcommands of " + group.path() + " are " + String.join(", ", known));
    }

    /** The commands below {@code group} whose last word is {@code word}: {@code host logs} for {@code logs}. */
    private static List<String> endingWith(CommandNode group, String word) {
        return group.commands().stream()
                .filter(command -> !command.hidden() && command.words().endsWith(" " + word))
                .map(CommandSpec::words)
                .toList();
    }

    private static String under(CommandNode group, String word) {
        return group.path().isEmpty() ? word : group.path() + " " + word;
    }

    static BindException ambiguousCommand(CommandNode group, Word word, List<CommandNode> candidates) {
        List<String> paths = candidates.stream().map(CommandNode::path).toList();
        return new BindException(
                word,
                "ambiguous command \"" + under(group, word.text()) + "\"",
                "it could be " + String.join(", ", paths));
    }

    static BindException unknownFlag(CommandNode node, Word word, String name) {
        List<Flag<?>> own = node.command().map(CommandSpec::flags).orElse(List.of());
        List<String> known = Stream.concat(own.stream(), GlobalOptions.ALL.stream())
                .filter(flag -> !flag.hidden())
                .map(Flag::toString)
                .toList();
        String of = node.path().isEmpty() ? "" : " for " + node.path();
        Optional<String> nearest = name.startsWith("--") ? Nearest.to(name, known) : Optional.empty();
        String hint = nearest.map(flag -> "did you mean " + flag + "?").orElseGet(() -> flagHint(node, name));
        return new BindException(word, "unknown flag " + name + of, hint);
    }

    private static String flagHint(CommandNode node, String name) {
        String list =
                node.path().isEmpty() ? "to list the flags, run help" : "to list the flags, run help " + node.path();
        if (name.startsWith("--")) {
            return list;
        }
        return list + "; put -- before a value that starts with -";
    }

    static BindException missingValue(Scan.Given flag) {
        return new BindException(
                flag.word(),
                flag.name() + " needs a value",
                "write " + flag.name() + " " + flag.flag().type().placeholder().toUpperCase(Locale.ROOT));
    }

    static BindException badFlagValue(Scan.Given given, String why) {
        Optional<String> hint = nearestChoice(given.value(), given.flag().type());
        String shown = given.flag().type().secrecy().shown(given.value());
        return badValue(given.word(), shown, given.name(), why, hint);
    }

    static BindException badArgument(Word word, CommandSpec command, Argument<?> argument, String why) {
        Optional<String> hint =
                nearestChoice(word.text(), argument.type()).or(() -> LegacySpellings.adviceOnArgument(command.words()));
        return badValue(word, argument.type().secrecy().shown(word.text()), argument.toString(), why, hint);
    }

    private static Optional<String> nearestChoice(String value, ValueType<?> type) {
        return Nearest.to(value.toLowerCase(Locale.ROOT), type.choices()).map(choice -> "did you mean " + choice + "?");
    }

    private static BindException badValue(Word word, String value, String of, String why, Optional<String> hint) {
        return new BindException(word, "invalid value \"" + value + "\" for " + of + ": " + why, hint.orElse(null));
    }

    static BindException missingArgument(Word last, CommandSpec command, Argument<?> argument) {
        return new BindException(last, command.words() + " needs " + argument, usage(command));
    }

    static BindException surplusArgument(List<Word> words, int index, CommandSpec command) {
        String shown = SecretWords.ofSurplus(command).shown(words.get(index).text());
        return new BindException(
                words.get(index),
                "unexpected argument \"" + shown + "\" for " + command.words(),
                surplusHint(command, Quoting.of(shown)));
    }

    /** A word after a command without arguments is usually the name of a member or a cluster. */
    private static String surplusHint(CommandSpec command, String name) {
        if (!command.arguments().isEmpty()) {
            return usage(command);
        }
        if (command.answeredByMembers()) {
            return "for a member, write @%2$s %1$s; for a cluster, write %1$s --context %2$s"
                    .formatted(command.words(), name);
        }
        return ABOUT_A_CLUSTER.contains(command.group())
                ? usage(command) + "; for a cluster, write --context " + name
                : usage(command);
    }

    static BindException noCommand(Word first) {
        return new BindException(first, "options were specified without a command", "to list the commands, run help");
    }

    static BindException readsNoInput(Word word, CommandSpec command) {
        return new BindException(
                word, command.words() + " does not read input from <<", "to use it as data, quote it: '<<'");
    }

    static BindException reshapingValue(Word word, CommandSpec command) {
        return new BindException(
                word,
                "a variable in this " + command.words()
                        + " command contains spaces, quotes or other special characters, which could change what the"
                        + " command does",
                "in this command, a variable may contain only letters, digits and _ . / : @ % + , = -");
    }

    /** A filter could fail after the change, for want of a column. */
    static BindException notForFilters(LinePart filter, CommandSpec command) {
        String name = filter.words().getFirst().text();
        return new BindException(
                filter.operator(),
                "| " + name + " works only with read-only commands, and " + command.words() + " makes changes",
                "omit the filter, or pipe the output to a shell command: | grep ...");
    }

    static BindException notForMembers(Word word, CommandSpec command) {
        return new BindException(
                word,
                word.text() + " cannot be used with " + command.words() + ", which does not query members",
                "omit it; " + usage(command));
    }

    private static String usage(CommandSpec command) {
        return "usage: " + Usage.of(command);
    }

    /** After {@code !ls;} a command must be written in full: {@code w} must not be taken for an abbreviation. */
    static void refuseIfMeantForShell(SourceText line, CommandNode root) throws BindException {
        if (!line.afterShell()) {
            return;
        }
        Word first = line.words().getFirst();
        boolean option = first.text().startsWith("-") || first.text().startsWith("@");
        if (!option && !first.data() && root.child(first.text()).isEmpty()) {
            throw new BindException(
                    first,
                    "unknown command \"" + first.text() + "\"",
                    "a ; ends the shell command; to pass both commands to the shell, write (A; B) or A && B");
        }
    }

    private static String didYouMean(List<String> commands) {
        return (commands.size() == 1 ? "did you mean %s?" : "did you mean one of these commands: %s?")
                .formatted(String.join(", ", commands));
    }
}
