package dev.quorate.console.explain;

import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingSource;
import dev.quorate.session.SettingValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the command lines for etcdctl and for quorate have in common. Each builds its command once. */
abstract sealed class ExportedCommand permits EtcdctlArguments, QuorateArguments {
    private static final Set<SettingName> OF_LOGIN =
            Set.of(SettingName.USER, SettingName.PASSWORD, SettingName.PASSWORD_FILE);

    final InnerCommand inner;
    final BashCommand command = new BashCommand();

    ExportedCommand(InnerCommand inner) {
        this.inner = inner;
    }

    /** The settings in force that are options and not defaults, without the login and the context. */
    final List<SettingValue> settings() {
        return inner.shared().resolver().explain(inner.session()).stream()
                .filter(value -> value.source().kind() != SettingSource.Kind.DEFAULT)
                .filter(value -> value.name().part() != SettingName.Part.CONSOLE
                        && value.name() != SettingName.CONTEXT
                        && !OF_LOGIN.contains(value.name()))
                .toList();
    }

    /** The value of a setting without secrets, and with a path that is valid in every directory. */
    static String portable(SettingValue value) {
        return value.name().type().equals(ValueTypes.FILE)
                ? Path.of(value.word()).toAbsolutePath().toString()
                : value.shown();
    }

    /** Declares the variable that etcdctl takes a secret setting from, and returns its name. */
    final String variable(SettingName secret) {
        return command.secret(secret.variable().orElseThrow(), secret.description());
    }

    final void addCommandWords() {
        Stream.of(inner.parsed().command().words().split(" ")).forEach(command::add);
    }

    final void addFlag(Flag<?> flag, String value) {
        if (!flag.takesWord() && ValueTypes.isTrue(value)) {
            command.add(flag.toString());
        } else {
            command.add(flag + "=", value, inner.secrets().of(flag, value));
        }
    }

    /** Adds {@code --} if it belongs before {@code word}: where the line has it, or before a value that looks like a flag. */
    final void addDashesBefore(Word word) {
        List<Word> all = inner.parsed().positionals();
        int typed = all.size() - inner.parsed().wordsAfterDashes().size();
        boolean verbatim = inner.parsed().command().arguments().getLast().verbatim();
        int needed = IntStream.range(0, typed)
                .filter(index -> !verbatim && all.get(index).text().matches("(?s)-.+"))
                .findFirst()
                .orElse(typed);
        if (all.indexOf(word) == needed) {
            command.add("--");
        }
    }

    /** Gives the command {@code text} on standard input, unless the text or the line is named like a secret. */
    final void addInput(String text) {
        String arguments = inner.parsed().positionals().stream().map(Word::text).collect(Collectors.joining(" "));
        if (inner.secrets().rule().hides(arguments + "\n" + text)) {
            command.secretInput("standard input of " + inner.parsed().command().words(), text);
        } else {
            command.input(text);
        }
    }
}
