package dev.quorate.session;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The session that commands start with, and what is remembered of the clusters that it used before. */
final class StandingSession {
    private final Map<String, Session> byCluster = new HashMap<>();
    private volatile Session session;
    private Optional<Session> previous = Optional.empty();

    StandingSession(Session first) {
        session = first;
    }

    Session get() {
        return session;
    }

    synchronized void change(Session next) {
        session.cluster().ifPresent(name -> byCluster.put(name, session));
        if (!next.shownName().equals(session.shownName())) {
            previous = Optional.of(session);
        }
        session = next;
    }

    /** The last session that used another cluster. */
    synchronized Optional<Session> previous() {
        return previous;
    }

    /** The last session that used the context {@code name}; this may be the present one. */
    synchronized Optional<Session> lastOn(String name) {
        return session.cluster().equals(Optional.of(name))
                ? Optional.of(session)
                : Optional.ofNullable(byCluster.get(name));
    }
}
