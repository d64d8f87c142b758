package dev.quorate.console.explain;

import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.session.Login;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingSource;
import dev.quorate.session.SettingValue;
import java.nio.file.Path;
import java.util.Optional;

/** A line as the arguments of {@code quorate} in a shell. Passwords become references to variables. */
final class QuorateArguments extends ExportedCommand {
    QuorateArguments(InnerCommand inner) {
        super(inner);
    }

    BashCommand build() {
        command.add("quorate");
        addOptions();
        inner.session().login().ifPresent(this::addLogin);
        addCommandWords();
        inner.flags().forEach((flag, values) -> values.forEach(value -> addFlag(flag, referring(flag.type(), value))));
        inner.valueFile().ifPresent(file -> command.add("--from-file=" + file));
        inner.arguments().forEach(this::addArgument);
        inner.parsed()
                .input()
                .ifPresent(text -> addInput(inner.parsed().command().words().equals("txn") ? text + "\n\n\n" : text));
        return command;
    }

    /** Names the context even if there is none, so that the script does not follow a later {@code use}. */
    private void addOptions() {
        Optional<String> context = inner.session().cluster();
        command.add("--context=" + context.orElse(""));
        for (SettingValue value : settings()) {
            if (context.isEmpty() || value.source().kind() != SettingSource.Kind.CONTEXT) {
                command.add("--" + value.name().word() + "="
                        + (value.name().secret()
                                ? Secrecy.FROM_ENVIRONMENT + variable(value.name())
                                : portable(value)));
            }
        }
        inner.parsed().get(GlobalOptions.AT).forEach(member -> command.add("--at=" + member));
    }

    private void addLogin(Login login) {
        command.add("--user=" + login.user());
        command.add(
                login.password() instanceof Login.InFile(Path file)
                        ? "--password-file=" + file.toAbsolutePath()
                        : "--password=" + Secrecy.FROM_ENVIRONMENT + variable(SettingName.PASSWORD));
    }

    private void addArgument(Word word, ValueType<?> type) {
        boolean value = type.completes() == CompletionKind.VALUE;
        if (value && inner.valueFile().isPresent()) {
            return;
        }
        addDashesBefore(word);
        if (type.secrecy().holdsPassword() || inner.shown(word).equals(word.text())) {
            command.add(referring(type, word.as(type)));
        } else if (value) {
            command.secretInput("the value", word.text());
        } else {
            command.add("", word.text(), inner.shown(word));
        }
    }

    private String referring(ValueType<?> type, String word) {
        String shown = type.secrecy().holdsPassword() ? type.secrecy().shown(word) : word;
        if (shown.equals(word)) {
            return word;
        }
        return shown.substring(0, shown.length() - Secrecy.HIDDEN.length())
                + Secrecy.FROM_ENVIRONMENT
                + command.secret("password for " + inner.parsed().command().words());
    }
}
