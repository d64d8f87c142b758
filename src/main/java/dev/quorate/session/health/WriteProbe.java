package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.FairStopwatch;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds a leader that answers reads but completes no write, as with a disk that hangs or a log that ends before its database. It
 * asks for the alarms: etcd sends that request through its log like a write, and it changes no key.
 */
public final class WriteProbe {

    /** The default timeout of etcdctl. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private WriteProbe() {}

    /** {@code result}, marked if its writes hang. */
    public static ProbeResult addTo(ProbeResult result, EtcdClient client) throws InterruptedException {
        if (!(result instanceof ClusterState state)) {
            return result;
        }
        Optional<MemberState> leader = leaderToTry(state);
        return leader.isPresent() && hangs(leader.get(), client) ? state.withHangingWrites() : state;
    }

    /** The leader, if it answers and has a quorum. Otherwise a write would show nothing new. */
    static Optional<MemberState> leaderToTry(ClusterState state) {
        return state.leader().filter(member -> state.quorum() && member.role() == Role.LEADER);
    }

    /** An election drops requests too, so it counts only if the member still leads in the same term. */
    private static boolean hangs(MemberState leader, EtcdClient client) throws InterruptedException {
        List<Endpoint> only = List.of(leader.endpoint().orElseThrow());
        EndpointStatus before = leader.status().orElseThrow();
        FairStopwatch watch = FairStopwatch.start();
        for (Duration left = PATIENCE; left.isPositive(); left = PATIENCE.minus(watch.elapsed())) {
            Reply<?> reply = EndpointQuery.ask(
                            only, left, at -> client.at(at).maintenance().alarms())
                    .getFirst();
            if (!unanswered(reply)) {
                return false;
            }
        }
        return EndpointQuery.ask(only, PATIENCE.dividedBy(5), client.maintenance()::status)
                .getFirst()
                .value()
                .filter(now -> now.leader() == before.leader() && now.raftTerm() == before.raftTerm())
                .isPresent();
    }

    private static boolean unanswered(Reply<?> reply) {
        return reply.late() || reply.failedWith(Refusal.IN_DOUBT);
    }
}
