package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The last check of every step that stops, restarts, removes or blocks a member: the console still has the lock, and the votes
 * allow it. Both are a {@link RecentCheck}.
 *
 * <p>A count that waits for a silent member is too old when it ends, and so would be the next. It is renewed by asking only the
 * members that it relies on, and is made again only if they or the member list have changed.
 */
public final class StopGuard {

    /** Counts the votes, and throws if they do not allow the step. */
    @FunctionalInterface
    public interface Count {

        /** Empty if the decision does not rest on the state of the cluster. */
        Optional<ClusterState> require() throws InterruptedException;
    }

    /** @param votes whether each member of its list, by ID, is a voter */
    private record Reply(boolean healthy, Map<Long, Boolean> votes) {}

    private final RecentCheck check;
    private Optional<ClusterState> counted;

    public StopGuard(RunningCluster cluster, Count count) {
        this(cluster, count, Optional.empty());
    }

    /** @param earlier a count of any age that has allowed the step */
    StopGuard(RunningCluster cluster, Count count, Optional<ClusterState> earlier) {
        this.counted = earlier;
        this.check = new RecentCheck("the votes", cluster.polling().pause(), maxAge -> {
            StepGate.confirmCurrent();
            if (counted.isEmpty() || !stillHolds(cluster, counted.get(), maxAge.dividedBy(2))) {
                counted = count.require();
            }
        });
    }

    /** For a member whose vote does not matter. */
    static RecentCheck ofLock() {
        return new RecentCheck("the lock", Sleeper.real(), _ -> StepGate.confirmCurrent());
    }

    /** To pass before preparations that a refusal would have to undo, and to send the command with. */
    public RecentCheck check() {
        return check;
    }

    /** The count on which the check was last passed. */
    public Optional<ClusterState> counted() {
        return counted;
    }

    /** Without a quorum, it also matters that no member has come back: the step could take the new quorum away. */
    private static boolean stillHolds(RunningCluster cluster, ClusterState state, Duration deadline)
            throws InterruptedException {
        List<MemberState> asked = state.members().stream()
                .filter(member ->
                        member.votes() && (member.healthy() || !state.votes().present()))
                .toList();
        try (EtcdClient client = cluster.connect()) {
            Map<Endpoint, Reply> replies =
                    EndpointQuery.values(List.copyOf(endpoints(asked)), deadline, at -> reply(client, at));
            Map<Long, Boolean> listed = votes(state.listed());
            return replies.values().stream().anyMatch(reply -> reply.votes().equals(listed))
                    && replies.entrySet().stream()
                            .filter(reply -> reply.getValue().healthy())
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toSet())
                            .equals(endpoints(
                                    asked.stream().filter(MemberState::healthy).toList()));
        }
    }

    private static Reply reply(EtcdClient client, Endpoint at) {
        return new Reply(
                client.maintenance().status(at).leader() != 0,
                votes(client.at(at).membership().list(false).members()));
    }

    private static Set<Endpoint> endpoints(List<MemberState> members) {
        return members.stream().flatMap(member -> member.endpoint().stream()).collect(Collectors.toSet());
    }

    private static Map<Long, Boolean> votes(List<Member> members) {
        return members.stream().collect(Collectors.toMap(Member::id, member -> !member.learner(), Boolean::logicalOr));
    }
}
