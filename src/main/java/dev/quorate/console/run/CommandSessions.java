package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.Tolerated;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.session.MemberEndpoints;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Creates the session that a line runs in: the current one, with the options of the line, limited to the members it names.
 */
public record CommandSessions(Sessions sessions, SessionResolver resolver, MemberEndpoints members) {

    Session current() {
        return sessions.current();
    }

    /** The current session with the options of {@code parsed}. */
    Session overlaid(ParsedCommand parsed) {
        Session session = resolver.overlay(sessions.current(), parsed.settings());
        boolean asks = session.layers().confinesYes() && changesAnother(parsed, session);
        return asks ? resolver.without(session, SettingName.YES) : session;
    }

    private static boolean changesAnother(ParsedCommand parsed, Session session) {
        return switch (parsed.command().changes().apply(parsed)) {
            case ChangeTarget.InUse() -> false;
            case ChangeTarget.Named(String name) -> !session.cluster().equals(Optional.of(name));
            case ChangeTarget.Reached _ -> true;
        };
    }

    /**
     * {@code failure} of a line at the prompt. If another cluster has refused the login, the usual hint is replaced, because
     * {@code set user} would send the password to the cluster of the console.
     */
    FailureException withSafeHint(FailureException failure, ParsedCommand parsed, Session session) {
        Refusal refusal = failure.failure().refusal();
        boolean aboutArgument =
                refusal == Refusal.UNKNOWN_USER && parsed.command().words().startsWith("user ");
        if (!sessions.atPrompt() || !refusal.isAboutLogin() || aboutArgument) {
            return failure;
        }
        boolean elsewhere = !resolver.shareAddress(session, sessions.standing())
                || (parsed.command().changes().apply(parsed) instanceof ChangeTarget.Named
                        && changesAnother(parsed, session));
        return elsewhere
                ? failure.withHint(_ -> Hint.fix(
                        "this command did not use the connection of the console; to log in, add --user NAME to it"))
                : failure;
    }

    /** {@code failure}, without blaming etcd on this machine if the operator has only forgotten to select a cluster. */
    FailureException withSelectionHint(FailureException failure, ParsedCommand parsed, Session session) {
        if (failure.failure().exitCode() != ExitCode.BAD_CONNECTION
                || !parsed.command().answeredByMembers()) {
            return failure;
        }
        try {
            return resolver.selectionHint(session)
                    .map(hint ->
                            failure.describedAs(new Failure(failure.failure().what(), hint, ExitCode.BAD_CONNECTION)))
                    .orElse(failure);
        } catch (OperatorException e) {
            Tolerated.failure("list the contexts", e);
            return failure;
        }
    }

    /** Says so if the console has left the cluster for which {@code before} had turned questions off. */
    Optional<String> questionsNote(Session before) {
        Session now = sessions.standing();
        boolean left = !now.hasEndpointsOf(before) || !now.cluster().equals(before.cluster());
        return left && before.options().assumeYes() && !now.options().assumeYes()
                ? Optional.of("questions are on again: set yes does not follow you to another cluster")
                : Optional.empty();
    }

    /** {@code session} limited to the members that {@code parsed} names. Queries the cluster for their endpoints. */
    Session narrowed(Session session, ParsedCommand parsed) throws Exception {
        List<String> names = parsed.get(GlobalOptions.AT);
        if (names.isEmpty()) {
            return session;
        }
        return resolver.narrowedTo(session, sessions.under(session, () -> members.of(names)));
    }

    /** Runs {@code line} in {@code session}. */
    void under(Session session, Callable<Boolean> line) throws Exception {
        if (Objects.equals(session, sessions.current())) {
            line.call();
            return;
        }
        sessions.under(session, line::call);
    }
}
