package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import dev.quorate.session.health.Role;
import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * Limits {@code cause} for a member that does not answer. A firewall may hide members that serve from this machine, so either the others
 * must be seen to have a quorum, or its host must show that it does not listen for clients.
 *
 * @param expected the votes that the plan will add, after which the member can be restarted
 */
public record RestartWithinQuorum(RestartCause cause, Node node, RunningCluster cluster, ExpectedVotes expected)
        implements RestartCause {

    @Override
    public StepState inspect() throws InterruptedException {
        if (!(cause.inspect() instanceof StepState.Needed restart)) {
            return StepState.done();
        }
        try (EtcdClient client = cluster.connect()) {
            ProbeResult found = ClusterProbe.probe(
                    client, ProbeTimeouts.within(cluster.settings().timeouts()));
            if (found instanceof ClusterState state && state.quorum()) {
                return besideQuorum(restart, cluster.withVotes(state));
            }
            boolean leaderless = found instanceof ClusterState seen
                    && seen.members().stream()
                            .anyMatch(member -> member.role() == Role.LEADERLESS
                                    && member.name().equals(node.name()));
            return found.refusal().isEmpty() && (leaderless || listensElsewhere()) ? restart : StepState.done();
        }
    }

    /** A member that does not listen may still vote. If the quorum needs it, no wait would make it answer. */
    private StepState besideQuorum(StepState.Needed restart, ClusterState state) throws InterruptedException {
        if (state.members().stream()
                .anyMatch(member -> member.healthy() && member.name().equals(node.name()))) {
            return StepState.done();
        }
        if (state.votes().present()) {
            return restart;
        }
        return expected.next(state).isPresent()
                ? StepState.done()
                : QuorumPolicy.mayStop(state, node.nameIn(state)).refusalOfOutage(restart.why());
    }

    /** With an empty configuration, etcd listens only at localhost. */
    private boolean listensElsewhere() throws InterruptedException {
        List<URI> outside = node.runtime().isolation().portsOnHost(node, node.listenAddresses()).stream()
                .filter(url -> !Set.of("127.0.0.1", "[::1]").contains(url.getHost()))
                .toList();
        return !outside.isEmpty() && outside.stream().noneMatch(Listeners.of(node.host())::serves);
    }
}
