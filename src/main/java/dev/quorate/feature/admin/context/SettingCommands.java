package dev.quorate.feature.admin.context;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.Connections;
import dev.quorate.session.OwnCertificate;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValue;
import dev.quorate.session.SettingValues;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** {@code set} and {@code unset}: settings of the console, until it ends. */
public record SettingCommands(Sessions sessions, SessionResolver resolver, Connections connections)
        implements CommandGroup {

    private static final String GROUP = "Session";
    private static final List<String> WORDS = Arrays.stream(SettingName.values())
            .filter(SettingCommands::settable)
            .map(SettingName::word)
            .toList();
    private static final ValueType<SettingName> SETTING =
            new ValueType<>("setting", WORDS, CompletionKind.SETTING, SettingCommands::setting);
    private static final Argument<SettingName> NAME = Argument.required("setting", SETTING, "name of the setting");
    /** A value is hidden in the same way as the value of the flag with the setting's name. */
    private static final Secrecy OF_SETTING = new Secrecy(
            "as its setting",
            (word, line) -> SettingName.of(line.before())
                    .map(name -> name.type().secrecy())
                    .orElse(Secrecy.NONE)
                    .shown(word, line));

    private static final Argument<String> VALUE =
            Argument.required("value", ValueTypes.TEXT.named("value").keeping(OF_SETTING), "the new value");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("set", "Changes a setting until the console exits")
                        .example("set command-timeout 30s")
                        .group(GROUP)
                        .changesSession()
                        .details("""
                            Use 'context explain' to show all settings and where each value comes from.

                            Endpoints, TLS files, the login and yes belong to the current cluster, and do not follow you to another one. In a script, yes applies to all later commands.""")
                        .arguments(NAME, VALUE)
                        .inScripts(SettingCommands::checkValue)
                        .explainedBy(invocation -> resolver.differences(sessions.standing(), withValue(invocation))
                                .forEach(invocation::note))
                        .runs(this::set),
                CommandSpec.named("unset", "Resets a setting that was changed with set")
                        .example("unset command-timeout")
                        .group(GROUP)
                        .changesSession()
                        .arguments(NAME)
                        .explainedBy(invocation -> resolver.differences(sessions.standing(), withoutValue(invocation))
                                .forEach(invocation::note))
                        .runs(this::unset),
                CommandSpec.named("x", "Turns expanded output on or off, like \\x in psql")
                        .group(GROUP)
                        .changesSession()
                        .hide()
                        .runs(this::toggleExpand));
    }

    /** The password is asked for at once. Otherwise the operator might type it at the next prompt, where it is shown. */
    private void set(Invocation invocation) throws Exception {
        Session next = withValue(invocation);
        forgetPassword(invocation.get(NAME), next);
        if (invocation.get(NAME) == SettingName.USER && !sessions.inScript()) {
            if (sessions.atPrompt() && next.login().isPresent()) {
                invocation.note("logging in to " + next.shownName());
            }
            sessions.under(next, () -> {
                connections.logIn();
                return next;
            });
        }
        sessions.change(sessions.inScript() ? next.releasing(invocation.get(NAME)) : next);
    }

    private void unset(Invocation invocation) {
        SettingName name = invocation.get(NAME);
        boolean wasSet = sessions.standing().layers().set().has(name);
        forgetPassword(name, sessions.standing());
        Session next = withoutValue(invocation);
        sessions.change(next);
        Optional<SettingValue> left = resolver.explain(next).stream()
                .filter(value -> value.name() == name)
                .findFirst();
        invocation.note(name.word() + " is " + state(left, wasSet));
        if (name == SettingName.USER) {
            remainingUser(next).ifPresent(invocation::note);
        }
    }

    private static String state(Optional<SettingValue> left, boolean wasSet) {
        if (left.isEmpty()) {
            return wasSet ? "no longer set" : "not set";
        }
        return (wasSet ? "now %s (source: %s)" : "still %s (source: %s), because unset only undoes set")
                .formatted(left.get().shown(), left.get().source());
    }

    /** Why etcd may still see a user. The flags of a script cannot be overridden. */
    private static Optional<String> remainingUser(Session session) {
        if (session.login().isPresent()) {
            return session.layers().line().has(SettingName.USER)
                    ? Optional.empty()
                    : Optional.of("to continue without a login, run: set user ''");
        }
        if (session.etcd().credentials().isPresent()) {
            return Optional.of("you are still logged in with the token of auth-jwt-token");
        }
        return OwnCertificate.commonName(session)
                .map(
                        "if authentication is enabled, etcd now takes the user from your client certificate: %s"
                                ::formatted);
    }

    private Session withValue(Invocation invocation) {
        return resolver.with(sessions.standing(), invocation.get(NAME), value(invocation));
    }

    /** Files are checked when the line runs, because an earlier line may create them. */
    private static void checkValue(Values values) {
        if (!values.get(NAME).type().equals(ValueTypes.FILE)) {
            SettingValues.check(values.get(NAME), value(values));
        }
    }

    /** Every switch can be set to on or off, though etcdctl's flags take only true or false. */
    private static String value(Values values) {
        String word = values.get(VALUE);
        boolean switched = values.get(NAME).type().equals(ValueTypes.BOOL) && (word.equals("on") || word.equals("off"));
        return switched ? String.valueOf(word.equals("on")) : word;
    }

    private Session withoutValue(Invocation invocation) {
        return resolver.without(sessions.standing(), invocation.get(NAME));
    }

    private void forgetPassword(SettingName changed, Session session) {
        if (changed.part() == SettingName.Part.CONNECTION) {
            connections.forgetPassword(session);
        }
    }

    private void toggleExpand(Invocation invocation) {
        String next = sessions.standing().options().expand() ? "off" : "on";
        sessions.change(resolver.with(sessions.standing(), SettingName.EXPAND, next));
        invocation.note("expand is " + next);
    }

    /** Secrets cannot be set, as they would stay on the screen and in the history. The context is changed with {@code use}. */
    private static boolean settable(SettingName name) {
        return !name.secret() && name != SettingName.CONTEXT && !name.isFound();
    }

    private static SettingName setting(String word) throws BadValueException {
        return switch (word) {
            case "password" ->
                throw new BadValueException("run 'set user NAME' instead, which prompts for the password");
            case "auth-jwt-token" ->
                throw new BadValueException(
                        "start quorate with the environment variable ETCDCTL_AUTH_JWT_TOKEN instead");
            case "context" -> throw new BadValueException("to switch to a context, run 'use NAME' instead");
            default ->
                SettingName.of(word)
                        .filter(SettingCommands::settable)
                        .orElseThrow(() -> new BadValueException("must be one of " + String.join(", ", WORDS)));
        };
    }
}
