package dev.quorate.adapter.etcd;

import java.util.Optional;

/**
 * The result of a member's own health checks.
 *
 * @param reason why it is not ready to serve clients; empty in any other state
 */
public record Readiness(State state, String reason) {

    public static final Readiness READY = new Readiness(State.READY, "");
    public static final Readiness NOT_OFFERED = new Readiness(State.NOT_OFFERED, "");
    public static final Readiness ONLY_GRPC = new Readiness(State.ONLY_GRPC, "");
    public static final Readiness UNKNOWN = new Readiness(State.UNKNOWN, "");

    /** What the checks have shown. */
    public enum State {
        READY,
        NOT_READY,
        /** The member has no such checks: it is older than etcd 3.4.29 or 3.5.11, or runs with {@code enable-v2}. */
        NOT_OFFERED,
        /** The member serves all its HTTP pages on another port. */
        ONLY_GRPC,
        /** The checks could not be read. */
        UNKNOWN
    }

    public static Readiness notReady(String reason) {
        return new Readiness(State.NOT_READY, reason);
    }

    /** Why the member is not ready, if that is known to be so. */
    public Optional<String> problem() {
        return state == State.NOT_READY ? Optional.of(reason) : Optional.empty();
    }
}
