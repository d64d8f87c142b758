package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.session.Reply;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of checking a cluster: its state, or only replies of endpoints that did not return the member list. */
public sealed interface ProbeResult permits ClusterState, ProbeResult.Nothing {

    /** Why no member returned its status although one answered: the user is not logged in or lacks the permission. */
    Optional<Failure> refusal();

    /** The first of {@code failures} that is a refusal by etcd itself, not a connection problem. */
    static Optional<Failure> refusalAmong(Stream<Failure> failures) {
        return failures.filter(failure -> failure.exitCode() == ExitCode.ERROR).findFirst();
    }

    /** No endpoint returned the member list. */
    record Nothing(List<Reply<?>> replies) implements ProbeResult {
        public Nothing {
            replies = List.copyOf(replies);
        }

        /** Whether a member answered, but requires a login, which it cannot accept without a leader. */
        public boolean lacksLeader() {
            return replies.stream()
                    .flatMap(reply -> reply.failure().stream())
                    .anyMatch(failure -> failure.refusal() == Refusal.NO_LEADER);
        }

        /** The failures of endpoints that accept connections and do not hang, but cannot be used, as with a wrong CA. */
        public List<Failure> failedHandshakes(EtcdClient client) {
            return replies.stream()
                    .filter(reply -> reply instanceof Reply.Failed && client.listens(reply.endpoint()))
                    .flatMap(reply -> reply.failure().stream())
                    .filter(failure ->
                            failure.refusal() != Refusal.UNANSWERED && failure.refusal() != Refusal.NO_LEADER)
                    .toList();
        }

        @Override
        public Optional<Failure> refusal() {
            return refusalAmong(replies.stream().flatMap(reply -> reply.failure().stream()));
        }
    }
}
