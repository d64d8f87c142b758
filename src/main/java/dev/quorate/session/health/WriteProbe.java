package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.FairStopwatch;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds a leader that answers reads but completes no write, as with a disk that hangs or a log that ends before its database. It
 * asks for the alarms: etcd sends that request through its log like a write, and it changes no key. It asks the followers
 * too, because a follower whose messages do not reach the leader still receives heartbeats and reports itself healthy.
 */
public final class WriteProbe {

    /** The default timeout of etcdctl. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private WriteProbe() {}

    private enum Outcome {
        ANSWERED,
        HANGS,
        /** The write timed out, but the member has applied others meanwhile. */
        SLOW,
        /** The write failed, and the member no longer has the leader and term that it had reported. */
        LEADER_CHANGED
    }

    /** {@code result}, marked if its writes hang. Empty if it is outdated, because the leader changed during a write. */
    public static Optional<ProbeResult> addTo(ProbeResult result, EtcdClient client) throws InterruptedException {
        if (!(result instanceof ClusterState state) || leaderToTry(state).isEmpty()) {
            return Optional.of(result);
        }
        return switch (write(leaderToTry(state).orElseThrow(), client)) {
            case ANSWERED -> throughFollowers(state, client);
            case HANGS -> Optional.of(state.withHangingWrites(false));
            case SLOW -> Optional.of(state.withHangingWrites(true));
            case LEADER_CHANGED -> Optional.empty();
        };
    }

    private static Optional<ProbeResult> throughFollowers(ClusterState state, EtcdClient client)
            throws InterruptedException {
        List<Outcome> outcomes = new ParallelWork(state.members().size())
                .all(
                        state.members(),
                        member -> member.role() == Role.FOLLOWER ? write(member, client) : Outcome.ANSWERED);
        if (outcomes.contains(Outcome.LEADER_CHANGED)) {
            return Optional.empty();
        }
        List<MemberState> members = new ArrayList<>();
        for (MemberState member : state.members()) {
            members.add(outcomes.get(members.size()) == Outcome.ANSWERED ? member : stalled(member));
        }
        ClusterState checked = members.equals(state.members()) ? state : state.writingWith(members);
        // A majority cannot be cut off from a leader that completes writes.
        boolean slow = !outcomes.contains(Outcome.HANGS)
                && state.votes().present()
                && !checked.votes().present();
        return Optional.of(slow ? state.withHangingWrites(true) : checked);
    }

    private static MemberState stalled(MemberState follower) {
        Failure failure = Failure.of(
                ExitCode.BAD_CONNECTION,
                "the member reports its status, but a write through it did not complete within " + TIMEOUT.toSeconds()
                        + "s");
        return new MemberState(
                follower.member(), follower.endpoint(), Optional.empty(), Optional.of(failure), follower.latency());
    }

    /** The leader, if it answers and has a quorum. Otherwise a write would show nothing new. */
    static Optional<MemberState> leaderToTry(ClusterState state) {
        return state.leader().filter(member -> state.quorum() && member.role() == Role.LEADER);
    }

    /** An election drops requests too, so a write hangs only if the member still has the same leader in the same term. */
    private static Outcome write(MemberState member, EtcdClient client) throws InterruptedException {
        List<Endpoint> only = List.of(member.endpoint().orElseThrow());
        FairStopwatch watch = FairStopwatch.start();
        Outcome outcome = Outcome.HANGS;
        for (Duration left = TIMEOUT;
                left.isPositive() && outcome == Outcome.HANGS;
                left = TIMEOUT.minus(watch.elapsed())) {
            Reply<?> reply = EndpointQuery.ask(
                            only, left, at -> client.at(at).maintenance().alarms())
                    .getFirst();
            if (reply.value().isPresent()) {
                return Outcome.ANSWERED;
            }
            outcome = unanswered(reply) ? Outcome.HANGS : Outcome.ANSWERED;
        }
        EndpointStatus before = member.status().orElseThrow();
        Optional<EndpointStatus> after = EndpointQuery.ask(only, TIMEOUT, client.maintenance()::status)
                .getFirst()
                .value()
                .filter(now -> now.leader() == before.leader() && now.raftTerm() == before.raftTerm());
        if (after.isEmpty()) {
            return Outcome.LEADER_CHANGED;
        }
        boolean advanced = after.get().header().revision() > before.header().revision();
        return outcome == Outcome.HANGS && advanced ? Outcome.SLOW : outcome;
    }

    private static boolean unanswered(Reply<?> reply) {
        return reply.late() || reply.failedWith(Refusal.IN_DOUBT);
    }
}
