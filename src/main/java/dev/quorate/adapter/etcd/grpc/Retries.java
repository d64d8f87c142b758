package dev.quorate.adapter.etcd.grpc;

import java.time.Duration;
import java.util.List;

/**
 * Decides whether a failed call is retried. A write is retried only if it certainly had no effect: it never left this
 * machine, or etcd refused it before processing it.
 */
final class Retries {

    /** Refusals by one member of a call that another may accept. etcd sends them before it proposes anything. */
    private static final List<String> NOT_HERE =
            List.of("etcdserver: rpc not supported for learner", "etcdserver: not capable");

    private static final List<String> NOT_NOW = List.of("etcdserver: leader changed", "etcdserver: server stopped");

    private final Rpc.Effect effect;
    private final TokenAuthentication authentication;
    private final long electionEnd;
    private int left;
    private boolean renewed;

    Retries(Rpc.Effect effect, TokenAuthentication authentication, int endpoints, Duration electionTimeout) {
        this.effect = effect;
        this.authentication = authentication;
        this.left = endpoints;
        this.electionEnd = System.nanoTime() + electionTimeout.toNanos();
    }

    enum Next {
        GIVE_UP,
        SAME,
        ANOTHER,
        AFTER_ELECTION
    }

    Next after(CallFailedException failure) {
        if (!renewed && authentication.renewable(failure)) {
            renewed = true;
            return Next.SAME;
        }
        if (failure.says("etcdserver: no leader")) {
            return System.nanoTime() < electionEnd ? Next.AFTER_ELECTION : Next.GIVE_UP;
        }
        if (left > 0 && harmless(failure)) {
            left--;
            return Next.ANOTHER;
        }
        return Next.GIVE_UP;
    }

    private boolean harmless(CallFailedException failure) {
        if (NOT_HERE.stream().anyMatch(failure::says)) {
            return true;
        }
        boolean passing = failure.disconnected() || NOT_NOW.stream().anyMatch(failure::says);
        return passing && (effect == Rpc.Effect.READ || !failure.sent());
    }
}
