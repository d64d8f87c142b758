package dev.quorate.console.explain;

import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Login;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A line as the arguments of etcdctl. New passwords are left out, so that etcdctl asks for them. */
final class EtcdctlArguments extends ExportedCommand {
    /** Settings that etcdctl does not have or does not need, as it gets the endpoints that they led to. */
    private static final Set<SettingName> LEFT_OUT = Set.of(
            SettingName.YES,
            SettingName.DRY_RUN,
            SettingName.COMPAT,
            SettingName.DEBUG,
            SettingName.EXPAND,
            SettingName.FULL,
            SettingName.WRITE_OUT,
            SettingName.ENDPOINTS,
            SettingName.DISCOVERY_SRV,
            SettingName.DISCOVERY_SRV_NAME);

    private static final List<String> TXN_SECTIONS = List.of("compare", "then", "else");

    private final EtcdctlCommand target;

    EtcdctlArguments(InnerCommand inner) throws NoEquivalentException {
        super(inner);
        target = EtcdctlCommand.of(inner.parsed().command());
    }

    /** @throws NoEquivalentException if etcdctl would refuse the line, or do something else */
    BashCommand build() throws Exception {
        if (inner.session().options().dryRun()) {
            throw new NoEquivalentException("does not support --dry-run");
        }
        if (is("snapshot save") && inner.parsed().positionals().isEmpty()) {
            throw new NoEquivalentException("requires a file name for snapshot save");
        }
        command.add(target.program());
        if (target.program().equals("etcdctl")) {
            addConnection();
        }
        addFormat();
        addCommandWords();
        addFlags();
        for (Map.Entry<Word, ValueType<?>> argument : inner.arguments().entrySet()) {
            addArgument(argument.getKey(), argument.getValue());
        }
        (is("txn") ? transaction() : inner.parsed().input()).ifPresent(this::addInput);
        return command;
    }

    private boolean is(String words) {
        return target.words().equals(words);
    }

    private List<String> given(String flag) {
        return inner.flags().entrySet().stream()
                .filter(each -> each.getKey().name().equals(flag))
                .flatMap(each -> each.getValue().stream())
                .toList();
    }

    private void addConnection() throws Exception {
        List<String> endpoints = inner.endpoints();
        addOption(SettingName.ENDPOINTS, is("snapshot save") ? endpoints.getFirst() : String.join(",", endpoints));
        for (SettingValue value : settings()) {
            if (value.name().secret()) {
                variable(value.name());
            } else if (!LEFT_OUT.contains(value.name())) {
                addOption(value.name(), portable(value));
            }
        }
        inner.session().login().ifPresent(this::addLogin);
    }

    private void addLogin(Login login) {
        addOption(SettingName.USER, login.user());
        if (login.password() instanceof Login.InFile(Path file)) {
            command.assignFirstLine(SettingName.PASSWORD.variable().orElseThrow(), file);
        } else {
            variable(SettingName.PASSWORD);
        }
    }

    /** etcdctl refuses a flag whose variable is set, so a variable of this environment is assigned instead. */
    private void addOption(SettingName name, String value) {
        name.variable()
                .filter(inner.shared().environment()::containsKey)
                .ifPresentOrElse(
                        variable -> command.assign(variable, value),
                        () -> command.add("--" + name.word() + "=" + value));
    }

    private void addFormat() throws NoEquivalentException {
        OutputFormat format = inner.session().options().format();
        String word = format.name().toLowerCase(Locale.ROOT);
        if (!target.writes(format)) {
            throw new NoEquivalentException("does not support -w " + word + " for " + target.words());
        }
        if (!given("count-only").isEmpty() && format != OutputFormat.FIELDS) {
            throw new NoEquivalentException("accepts --count-only only with -w fields");
        }
        if (format != OutputFormat.AUTO) {
            addOption(SettingName.WRITE_OUT, word);
        }
    }

    private void addFlags() throws NoEquivalentException, BadValueException {
        for (Map.Entry<Flag<?>, List<String>> given : inner.flags().entrySet()) {
            Flag<?> flag = given.getKey();
            if (is("put") && flag.name().equals("from-file")) {
                command.inputFrom(Path.of(given.getValue().getLast()));
            } else if (!TXN_SECTIONS.contains(flag.name())
                    && !flag.type().secrecy().equals(Secrecy.SECRET)) {
                target.require(flag);
                for (String value : given.getValue()) {
                    addFlag(flag, spelled(flag.type(), value));
                }
            }
        }
    }

    private void addArgument(Word word, ValueType<?> type) throws Exception {
        if (type.completes() == CompletionKind.VALUE && pipedValue(word)) {
            return;
        }
        addDashesBefore(word);
        if (type.completes() == CompletionKind.MEMBER) {
            command.add(inner.memberId(word.text()));
        } else if (type.secrecy().equals(Secrecy.LOGIN) || inner.shown(word).equals(word.text())) {
            command.add(spelled(type, word.as(type)));
        } else {
            command.add("", word.text(), inner.shown(word));
        }
    }

    /** Passes a value on standard input if it cannot be an argument; returns whether it did. */
    private boolean pipedValue(Word value) {
        if (inner.valueFile().isPresent()) {
            command.inputFrom(inner.valueFile().get());
        } else if (!inner.shown(value).equals(value.text())) {
            command.secretInput("the value", value.text());
        } else if (value.text().indexOf('\0') >= 0) {
            command.input(value.text());
        } else {
            return false;
        }
        return true;
    }

    /** {@code word} in the one spelling that etcdctl takes. */
    private static String spelled(ValueType<?> type, String word) throws BadValueException {
        if (type.secrecy().equals(Secrecy.LOGIN)) {
            return word.split(":", 2)[0];
        }
        if (type.equals(ValueTypes.SECONDS)) {
            return Long.toString(ValueTypes.SECONDS.parse(word));
        }
        if (type.completes() == CompletionKind.LEASE) {
            return Long.toHexString(ValueTypes.LEASE.parse(word));
        }
        return type.choices().stream()
                .filter(word::equalsIgnoreCase)
                .findFirst()
                .orElse(word);
    }

    /** The text of the transaction, with the empty line that etcdctl needs after each section. */
    private Optional<String> transaction() throws NoEquivalentException {
        if (TXN_SECTIONS.stream().allMatch(section -> given(section).isEmpty())) {
            return inner.parsed().input().map(text -> text + "\n\n\n");
        }
        StringBuilder text = new StringBuilder();
        for (String section : TXN_SECTIONS) {
            for (String entry : given(section)) {
                if (entry.isBlank() || entry.contains("\n")) {
                    throw new NoEquivalentException("requires each --" + section + " to be exactly one line");
                }
                text.append(entry).append('\n');
            }
            text.append('\n');
        }
        return Optional.of(text.toString());
    }
}
