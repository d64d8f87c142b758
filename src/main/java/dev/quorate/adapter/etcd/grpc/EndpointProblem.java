package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.failure.Hint;

/**
 * Why an endpoint cannot be used.
 *
 * @param cause the reason, worded to follow the endpoint and a colon
 * @param hint what to do next
 */
record EndpointProblem(String cause, Hint hint, Kind kind) {

    enum Kind {
        /** Lasts until somebody fixes it. */
        FAULT,
        /** The host neither accepts nor refuses connections. */
        UNREACHABLE,
        /** A fault of a certificate or of the TLS settings. */
        TLS,
        /** The endpoint accepts connections but does not answer: it hangs or is overloaded. */
        UNANSWERED,
        /** A second attempt may succeed at once: nothing is wrong any more, or the probe took too long. */
        MAY_PASS
    }

    EndpointProblem(String cause, String hint) {
        this(cause, hint, Kind.FAULT);
    }

    EndpointProblem(String cause, String hint, Kind kind) {
        this(cause, Hint.fix(hint), kind);
    }

    EndpointProblem inTls() {
        return new EndpointProblem(cause, hint, Kind.TLS);
    }

    boolean mayPass() {
        return kind == Kind.MAY_PASS;
    }
}
