package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Moves the leadership to another member before {@code member} leaves, so that clients do not wait for an election. */
public record MoveLeader(String member, RunningCluster cluster) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("move leader", member);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ClusterState state = cluster.sharedProbe();
        if (endpoint(state, member).isEmpty()) {
            return StepState.done("not the leader");
        }
        return change(state, member)
                .map(move -> StepState.needed("currently the leader", List.of(move)))
                .orElseGet(() -> StepState.done("no other member can become the leader"));
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            handOver(client, RunningCluster.probe(client), member);
        }
    }

    /** The endpoint of {@code member}, if it is the leader and answers. The others name a dead leader until they elect one. */
    private static Optional<Endpoint> endpoint(ClusterState state, String member) {
        return state.leader()
                .filter(leader -> isCalled(leader, member) && leader.status().isPresent())
                .filter(leader -> !isSplitOff(state, leader))
                .flatMap(MemberState::endpoint);
    }

    /** Whether a majority does not follow it, as after force-new-cluster on this member alone, which keeps all IDs. */
    private static boolean isSplitOff(ClusterState state, MemberState leader) {
        return state.members().stream()
                        .filter(MemberState::votes)
                        .flatMap(other -> other.status().stream())
                        .filter(status -> status.leader() != leader.member().id())
                        .count()
                >= state.votes().needed();
    }

    /** Moves the leadership away from {@code member}. Does nothing if it is not the leader, or if no other member can lead. */
    public static void handOver(EtcdClient client, ClusterState state, String member) {
        Optional<Endpoint> leader = endpoint(state, member);
        Optional<MemberState> successor = successor(state, member);
        if (leader.isPresent() && successor.isPresent()) {
            client.maintenance()
                    .moveLeader(leader.get(), successor.get().member().id());
        }
    }

    /** The healthy voter other than {@code member} that has applied the most entries. */
    public static Optional<MemberState> successor(ClusterState state, String member) {
        return state.members().stream()
                .filter(other -> !isCalled(other, member) && other.votes() && other.healthy())
                .max(Comparator.comparingLong(MoveLeader::applied));
    }

    static long applied(MemberState member) {
        return member.status().map(EndpointStatus::raftAppliedIndex).orElse(0L);
    }

    private static boolean isCalled(MemberState state, String member) {
        return state.member().name().equals(member);
    }

    /** The handover by {@code member} as a plan shows it; empty if no other member can lead. */
    public static Optional<Change> change(ClusterState state, String member) {
        return successor(state, member)
                .map(next -> Change.varying("first transfer the leadership to " + next.name(), "move-leader"));
    }
}
