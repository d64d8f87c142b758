package dev.quorate.console.run;

import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.session.MemberEndpoints;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import java.util.List;
import java.util.Objects;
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
        return resolver.overlay(sessions.current(), parsed.settings());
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
        sessions.under(session, line);
    }
}
