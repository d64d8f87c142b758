package dev.quorate.console.line;

import dev.quorate.base.failure.Nearest;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Creates the messages for invalid lines, and suggests what was probably meant. */
public final class BindFaults {

    private static final Set<String> STATEMENTS = Set.of("if", "else", "for", "let", "on-error", "include");

    private BindFaults() {}

    static BindException unknownCommand(CommandNode group, Word word) {
        if (word.data()) {
            return new BindException(
                    word,
                    "the value of a variable cannot be a command",
                    "write the command itself, and values after it");
        }
        List<String> known = new ArrayList<>();
        for (CommandNode child : group.children()) {
            if (child.listed()) {
                known.add(child.word());
            }
        }
        String message = "unknown command \"" + under(group, word.text()) + "\"";
        Optional<String> advice = LegacySpellings.advice(word.text());
        if (advice.isPresent() && group.path().isEmpty()) {
            return new BindException(word, message, advice.get());
        }
        if (STATEMENTS.contains(word.text()) && group.path().isEmpty()) {
            return new BindException(
                    word,
                    word.text() + " is a statement of scripts, not a command",
                    "use run FILE; help run shows all");
        }
        if (group.first(word.text()).isPresent()) {
            return new BindException(word, message, "did you mean " + word.text() + "?");
        }
        List<String> longer = endingWith(group, word.text());
        if (!longer.isEmpty()) {
            return new BindException(word, message, "did you mean " + String.join(" or ", longer) + "?");
        }
        Optional<String> nearest = Nearest.to(word.text(), known);
        if (nearest.isPresent()) {
            return new BindException(word, message, "did you mean " + under(group, nearest.get()) + "?");
        }
        if (group.path().isEmpty()) {
            return new BindException(word, message, "help lists the commands");
        }
        return new BindException(word, message, group.path() + " has " + String.join(", ", known));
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
        List<String> paths = new ArrayList<>();
        for (CommandNode candidate : candidates) {
            paths.add(candidate.path());
        }
        return new BindException(
                word,
                "ambiguous command \"" + under(group, word.text()) + "\"",
                "it could be " + String.join(", ", paths));
    }

    static BindException unknownFlag(CommandNode node, Word word, String name) {
        List<String> known = new ArrayList<>();
        node.command().ifPresent(command -> addNames(known, command.flags()));
        addNames(known, GlobalOptions.ALL);
        String of = node.path().isEmpty() ? "" : " for " + node.path();
        Optional<String> nearest = name.startsWith("--") ? Nearest.to(name, known) : Optional.empty();
        String hint = nearest.map(flag -> "did you mean " + flag + "?").orElseGet(() -> flagHint(node, name));
        return new BindException(word, "unknown flag " + name + of, hint);
    }

    private static String flagHint(CommandNode node, String name) {
        String list = node.path().isEmpty() ? "help lists the flags" : "help " + node.path() + " lists its flags";
        if (name.startsWith("--")) {
            return list;
        }
        return list + "; a value that begins with - goes after --";
    }

    private static void addNames(List<String> names, List<Flag<?>> flags) {
        for (Flag<?> flag : flags) {
            if (!flag.hidden()) {
                names.add("--" + flag.name());
            }
        }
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
                words.get(index), "unexpected argument \"" + shown + "\" for " + command.words(), usage(command));
    }

    static BindException noCommand(Word first) {
        return new BindException(first, "no command, only options", "help lists the commands");
    }

    static BindException readsNoInput(Word word, CommandSpec command) {
        return new BindException(word, command.words() + " does not read input from <<", "quote it as data: '<<'");
    }

    static BindException reshapingValue(Word word, CommandSpec command) {
        return new BindException(
                word,
                "a variable of this " + command.words()
                        + " has a value with blanks, quotes or other special characters, which could change what the line does",
                "here, variables may have letters, digits and _ . / : @ % + , = - only");
    }

    /** A filter could fail after the change, for want of a column. */
    static BindException notForFilters(LinePart filter, CommandSpec command) {
        String name = filter.words().getFirst().text();
        return new BindException(
                filter.operator(),
                "| " + name + " is for commands that only read, and " + command.words() + " changes something",
                "leave it out, or pass the output to the shell: | grep ...");
    }

    static BindException notForMembers(Word word, CommandSpec command) {
        return new BindException(
                word,
                word.text() + " cannot be used with " + command.words() + ", which does not query members",
                "leave it out; " + usage(command));
    }

    private static String usage(CommandSpec command) {
        return "usage: " + Usage.of(command);
    }

    /** After {@code !ls;} a command must be written in full: {@code rm f} must not be taken for {@code del f}. */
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
                    "; ends the shell command before it: to give the shell both, write (A; B) or A && B");
        }
    }
}
