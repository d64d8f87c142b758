package dev.quorate.feature.admin.context;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Cells;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code use} and {@code context …}. */
public record ContextCommands(Sessions sessions, SessionResolver resolver, ContextStore contexts, ContextGuard guard)
        implements CommandGroup {

    private static final String GROUP = "Session";
    private static final ValueType<String> SAVED = ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT);
    private static final Argument<String> NAME = Argument.required("name", SAVED, "a saved context");
    private static final Argument<String> NEW_NAME =
            Argument.required("name", ValueTypes.TEXT.named("name"), "the name to save it under");
    private static final Argument<Optional<String>> WHICH =
            Argument.optional("name", SAVED, "a saved context (default: the current context)");
    private static final Argument<Optional<String>> TARGET =
            Argument.optional("name", SAVED, "a saved context, or - for the cluster that was in use before");
    private static final Flag<Boolean> NONE =
            Flag.bool("none", "uses no context, only the settings from the environment");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                declare("use", "Switches to a saved context and makes it the default for new consoles")
                        .example("use prod")
                        .details(
                                "The console keeps your login to each cluster until it exits. It does not keep set yes. In a script, the default is not changed.")
                        .arguments(TARGET)
                        .flags(NONE)
                        .changesSession()
                        .explainedBy(this::describeUse)
                        .runs(this::use),
                declare("context list", "Lists the saved contexts")
                        .example("context list")
                        .runs(this::list),
                declare("context current", "Shows the name of the current context")
                        .example("context current")
                        .runs(this::current),
                declare("context show", "Shows the settings of a saved context")
                        .example("context show prod")
                        .arguments(WHICH)
                        .runs(this::show),
                declare("context explain", "Shows every setting in effect and where it comes from")
                        .example("context explain")
                        .runs(this::explain),
                declare("context save", "Saves the current connection as a context")
                        .example("context save staging")
                        .arguments(NEW_NAME)
                        .flags(ContextGuard.FORCE)
                        .runsUnlessDryRun(this::save),
                declare("context delete", "Deletes a saved context; its history, PKI and cluster file are kept")
                        .example("context delete staging")
                        .arguments(NAME)
                        .changes(values -> new ChangeTarget.Named(values.get(NAME)))
                        .runsUnlessDryRun(this::delete));
    }

    private static CommandSpec.Builder declare(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP);
    }

    private void use(Invocation invocation) {
        Session next = wanted(invocation);
        if (!invocation.dryRun() && invocation.get(NONE)) {
            contexts.forgetCurrent();
        } else if (!invocation.dryRun()) {
            next.cluster().ifPresent(contexts::use);
        }
        sessions.change(next);
        if (!invocation.get(NONE)) {
            invocation.note("using " + described(next));
        }
    }

    private static String described(Session session) {
        String user = session.login().map(login -> " as " + login.user()).orElse("");
        return session.cluster()
                .map(name -> name + user + ": " + session.endpointList())
                .orElse(session.endpointList() + user);
    }

    private void describeUse(Invocation invocation) {
        resolver.differences(sessions.standing(), wanted(invocation)).forEach(invocation::note);
    }

    private Session wanted(Invocation invocation) {
        if (invocation.get(NONE)) {
            return resolver.withoutContext(sessions.standing());
        }
        String name = invocation.get(TARGET).orElseThrow(ContextCommands::noName);
        if (!name.equals("-")) {
            return using(name, sessions.lastOn(name));
        }
        Session previous = sessions.previous().orElseThrow(ContextCommands::noPrevious);
        return previous.cluster()
                .map(saved -> using(saved, Optional.of(previous)))
                .orElseGet(() -> resolver.returnedTo(sessions.standing(), previous));
    }

    private Session using(String name, Optional<Session> earlier) {
        Session next = sessions.orStay(() -> resolver.using(sessions.standing(), contexts.get(name)));
        return earlier.map(session -> resolver.withLoginOf(session, next)).orElse(next);
    }

    private static OperatorException noPrevious() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "no previous cluster: this console or script has used only one",
                "run 'context list' to see the saved contexts, then 'use NAME'");
    }

    private void list(Invocation invocation) {
        Optional<String> inUse = sessions.current().cluster();
        List<Context> all = contexts.names().stream().map(contexts::get).toList();
        Set<String> guarded =
                contexts.names().stream().filter(contexts::isProtected).collect(Collectors.toSet());
        invocation.print(new ContextList(all, inUse, guarded));
    }

    private void current(Invocation invocation) {
        String name = sessions.current().cluster().orElseThrow(ContextCommands::noneInUse);
        invocation.print(new Listing(List.of("name"), List.of(List.of(name))));
    }

    private void show(Invocation invocation) {
        String name =
                invocation.get(WHICH).or(() -> sessions.current().cluster()).orElseThrow(ContextCommands::noneInUse);
        Context context = contexts.get(name);
        List<List<String>> rows = new ArrayList<>();
        context.values().words().forEach((setting, word) -> rows.add(List.of(setting.word(), word)));
        rows.add(new Cells().text("protected").flag(contexts.isProtected(name)));
        invocation.print(new Listing(List.of("setting", "value"), rows));
        resolver.using(sessions.standing(), context).warning().ifPresent(invocation::note);
    }

    private void explain(Invocation invocation) {
        Session session = sessions.current();
        invocation.print(new SettingsInEffect(resolver.explain(session)));
        session.warning().ifPresent(invocation::note);
        List<String> ignored = resolver.ignoredVariables(session);
        if (!ignored.isEmpty()) {
            invocation.note(
                    "these variables are ignored while a saved context is in use: " + String.join(", ", ignored));
        }
    }

    private void save(Invocation invocation) throws InterruptedException {
        Context context = resolver.contextOf(sessions.current(), invocation.get(NEW_NAME));
        guard.beforeSaving(invocation, context);
        Optional<String> start = contexts.saveForLater(context);
        sessions.change(resolver.savedAs(sessions.standing(), sessions.current(), context));
        invocation.note("saved the context %s (%s) and switched to it"
                .formatted(
                        context.name(),
                        context.values().find(SettingName.ENDPOINTS).orElse("")));
        start.ifPresent(other -> invocation.note(Connected.elsewhere(context.name(), other)));
    }

    private void delete(Invocation invocation) {
        String name = contexts.get(invocation.get(NAME)).name();
        if (contexts.isProtected(name)) {
            new Confirmation(invocation)
                    .of(new Risk.Loss(
                            "changes to the cluster of context " + name + " will no longer require confirmation",
                            name));
        }
        contexts.delete(name);
        invocation.note("deleted " + name);
        if (sessions.standing().cluster().filter(name::equals).isPresent()) {
            sessions.change(resolver.withoutContext(sessions.standing()));
            invocation.note(ClusterContexts.left(name));
        }
    }

    private static OperatorException noName() {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, "no context specified", "run 'use NAME' or 'use --none'");
    }

    private static OperatorException noneInUse() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT, "no context is in use", "to list the saved contexts, run: context list");
    }
}
