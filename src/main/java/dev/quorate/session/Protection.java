package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.job.JobLocal;
import dev.quorate.base.job.JobScope;
import dev.quorate.kernel.command.ChangeTarget;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Knows which contexts are protected and which of them are unlocked for a while. {@link ContextStore} keeps the
 * protection for all consoles; unlocking applies only to this process.
 */
public final class Protection {

    /** Whether a cluster is protected, and whether it may be changed now. */
    public sealed interface State {
        /** Not protected. */
        record Open() implements State {}

        record Locked(String context) implements State {}

        /** @param left time until it is locked again */
        record Unlocked(String context, Duration left) implements State {}
    }

    private static final State OPEN = new State.Open();

    private final ContextStore contexts;
    private final Clock clock;
    private final JobLocal<Object> job = new JobLocal<>(Object::new);
    private final Map<Unlock, Instant> unlocked = new HashMap<>();

    /** @param job the only job that it applies to; empty for the console with all its jobs */
    private record Unlock(String context, Optional<Object> job) {}

    public Protection(ContextStore contexts, Clock clock) {
        this.contexts = contexts;
        this.clock = clock;
    }

    public State of(Session session) {
        return of(session.cluster(), session.etcd().endpoints());
    }

    /** The protection of the cluster with the context {@code name}. */
    public State of(String name) {
        return of(Optional.of(name), contexts.endpoints(name));
    }

    /** The protection of the cluster at {@code endpoints}. */
    public State at(List<Endpoint> endpoints) {
        return of(Optional.empty(), endpoints);
    }

    /**
     * The protection also covers contexts that share an endpoint with a protected one, because they change the same
     * data.
     */
    private State of(Optional<String> name, List<Endpoint> endpoints) {
        return name.filter(contexts::isProtected)
                .or(() -> contexts.protectedNames().stream()
                        .filter(each -> meets(contexts.endpoints(each), endpoints))
                        .findFirst())
                .map(this::state)
                .orElse(OPEN);
    }

    private static boolean meets(List<Endpoint> one, List<Endpoint> other) {
        return one.stream()
                .map(Protection::address)
                .anyMatch(other.stream().map(Protection::address).collect(Collectors.toSet())::contains);
    }

    /** The form in which the addresses of endpoints are compared. */
    public static String address(Endpoint endpoint) {
        String authority = endpoint.authority().toLowerCase(Locale.ROOT);
        return authority.startsWith("localhost:") ? authority.replace("localhost", "127.0.0.1") : authority;
    }

    private synchronized State state(String context) {
        Instant now = clock.instant();
        unlocked.values().removeIf(end -> !now.isBefore(end));
        Instant until =
                unlocked.get(unlocked.containsKey(own(context)) ? own(context) : new Unlock(context, Optional.empty()));
        return until == null ? new State.Locked(context) : new State.Unlocked(context, Duration.between(now, until));
    }

    private Unlock own(String context) {
        return new Unlock(context, JobScope.isActive() ? Optional.of(job.get()) : Optional.empty());
    }

    /** Protects {@code context}, and locks it if it was unlocked. */
    public synchronized void protect(String context) {
        contexts.protect(context);
        unlocked.keySet().removeIf(unlock -> unlock.context().equals(context));
    }

    public void unprotect(String context) {
        contexts.unprotect(context);
    }

    /** Lets this console or job change things in {@code context} for {@code time}. Returns when that ends. */
    public synchronized Instant unlock(String context, Duration time) {
        Instant until = clock.instant().plus(time);
        unlocked.put(own(context), until);
        return until;
    }

    /** The state of the cluster that a line changes, if the line runs in {@code session}. */
    public State of(ChangeTarget target, Session session) {
        return switch (target) {
            case ChangeTarget.InUse() -> of(session);
            case ChangeTarget.Named(String name) -> of(name);
            case ChangeTarget.Reached(List<String> endpoints) ->
                at(endpoints.stream().map(Endpoint::new).toList());
        };
    }
}
