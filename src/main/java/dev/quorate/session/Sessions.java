package dev.quorate.session;

import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobLocal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Holds the standing session, which lines start with. A line may have its own session, which ends with the line. */
public final class Sessions {

    /** The standing session of a script; unbound outside of one. */
    private static final ScopedValue<StandingSession> SCRIPT = ScopedValue.newInstance();

    private static final ScopedValue<Optional<AtomicReference<Session>>> OVERLAY = ScopedValue.newInstance();

    private final JobLocal<StandingSession> standing;

    private final AtomicReference<Optional<FailedConnection>> failed = new AtomicReference<>(Optional.empty());

    private record FailedConnection(Session from, Session to) {}

    public Sessions(Session first) {
        standing = new JobLocal<>(() -> new StandingSession(first));
    }

    /** The line's own session if it has one, else the standing one. */
    public Session current() {
        return OVERLAY.orElse(Optional.empty()).map(AtomicReference::get).orElseGet(this::standing);
    }

    /** The session that lines start with. Each job has its own. */
    public Session standing() {
        return SCRIPT.orElse(standing.get()).get();
    }

    public void change(Session next) {
        SCRIPT.orElse(standing.get()).change(next);
    }

    /** Replaces the line's own session, if it has one. */
    void changeLine(Session next) {
        OVERLAY.orElse(Optional.empty()).ifPresent(own -> own.set(next));
    }

    /** The standing session before it last switched to another cluster. */
    public Optional<Session> previous() {
        return SCRIPT.orElse(standing.get()).previous();
    }

    /** The console's last session with the context {@code name}. Empty in a script, which must not depend on earlier logins. */
    public Optional<Session> lastOn(String name) {
        return inScript() ? Optional.empty() : standing.get().lastOn(name);
    }

    public boolean inScript() {
        return isScriptRunning();
    }

    static boolean isScriptRunning() {
        return SCRIPT.isBound();
    }

    /** Whether the command was typed at the prompt of a console, and is not part of a script or given by a shell. */
    public boolean atPrompt() {
        return !inScript() && !standing().layers().confined().isEmpty();
    }

    /** The session that {@code next} creates for a switch. Its failure says where commands go now. */
    public Session orStay(Supplier<Session> next) {
        try {
            return next.get();
        } catch (OperatorException e) {
            throw stayed(e);
        }
    }

    /** {@code failure} of a switch to another cluster, with a hint that begins by saying where commands go now. */
    public OperatorException stayed(OperatorException failure) {
        Session session = standing();
        Hint still = Hint.fix(session.hasChosenCluster() ? "you are still on " + session.shownName() : "");
        return failure.describedAs(
                failure.failure().withHint(still.plus("; ", failure.failure().next())));
    }

    /** Records that the standing session was not changed to {@code wanted}, because none of its endpoints answered. */
    public void failedToConnect(Session wanted) {
        failed.set(Optional.of(new FailedConnection(standing(), wanted)));
    }

    /** The session that the operator last failed to connect to; empty if the standing session has changed since. */
    @SuppressWarnings("ReferenceEquality") // choosing the same cluster again is a change too
    public Optional<Session> failedConnection() {
        return Objects.requireNonNull(failed.get())
                .filter(attempt -> attempt.from() == standing())
                .map(FailedConnection::to);
    }

    /** Runs {@code line} with {@code overlay} as its own session. */
    public <T, X extends Exception> T under(Session overlay, ScopedValue.CallableOp<T, X> line) throws X {
        return ScopedValue.where(OVERLAY, Optional.of(new AtomicReference<>(overlay)))
                .call(line);
    }

    /**
     * Runs the {@code lines} of a script, starting with the current session. Their changes to the session end with the
     * script.
     */
    public <T> T script(Callable<T> lines) throws Exception {
        return script(current(), lines);
    }

    public <T> T script(Session first, Callable<T> lines) throws Exception {
        return ScopedValue.where(SCRIPT, new StandingSession(first))
                .where(OVERLAY, Optional.empty())
                .call(lines::call);
    }

    /** The session that commands start with, and what is remembered of the clusters that it used before. */
    static final class StandingSession {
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
}
