package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.cluster.node.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.util.Optional;

/**
 * Stops a member. If it is the leader, etcd itself moves the leadership to another member before it ends. Each way to make
 * this step says what becomes of the quorum.
 */
public final class StopMember implements Step {

    public static final String TITLE = "stop member";

    private final Node node;
    private final Optional<RunningCluster> cluster;
    private final boolean removed;

    private StopMember(Node node, Optional<RunningCluster> cluster, boolean removed) {
        this.node = node;
        this.cluster = cluster;
        this.removed = removed;
    }

    /** Refuses if {@code cluster} would have no quorum without the member. */
    public static StopMember keepingQuorum(Node node, RunningCluster cluster) {
        return new StopMember(node, Optional.of(cluster), false);
    }

    /** Like {@link #keepingQuorum}, but waits for an earlier {@link RemoveMember}, after which fewer votes are needed. */
    public static StopMember afterRemoval(Node node, RunningCluster others) {
        return new StopMember(node, Optional.of(others), true);
    }

    /** For the end of a whole cluster, an etcd that is not one of its members, or an outage that the operator has asked for. */
    public static StopMember regardlessOfQuorum(Node node) {
        return new StopMember(node, Optional.empty(), false);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ServiceStatus status = node.status();
        return switch (status.state()) {
            case RUNNING ->
                refusal()
                        .map(refusal -> removed ? StepState.waiting("running", RemoveMember.TITLE) : refusal)
                        .orElse(StepState.needed("running"));
            case PAUSED -> StepState.needed("paused");
            case STOPPED, DEAD ->
                status.startPending()
                        ? StepState.needed(node.runtime().starter(node) + " is about to start etcd")
                        : StepState.done("not running");
        };
    }

    private Optional<StepState.Blocked> refusal() throws InterruptedException {
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = cluster.get().connect()) {
            if (removed
                    && new JoiningMember(node)
                            .among(RunningCluster.members(client))
                            .isEmpty()) {
                return Optional.empty();
            }
            ClusterState state = cluster.get().afterElection(client);
            QuorumPolicy.Decision stop = QuorumPolicy.mayStop(state, node.nameIn(state));
            return stop.allowed() ? Optional.empty() : Optional.of(stop.refusal());
        }
    }

    /** Asks again: other steps call this without an inspection, and the operator may have been asked since the last. */
    @Override
    public void apply() throws InterruptedException {
        if (cluster.isPresent() && node.state() == State.RUNNING) {
            refusal().ifPresent(refusal -> {
                throw refusal.failure();
            });
        }
        node.services().stop(node.service());
    }
}
