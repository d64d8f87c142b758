package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Refuses to start a member that has a higher revision than its running cluster. The others have then lost their data and
 * started empty, and their leader could overwrite the only copy.
 */
public record CheckStoppedData(List<Node> nodes, RunningCluster cluster) implements CheckStep {

    public CheckStoppedData {
        nodes = List.copyOf(nodes);
    }

    @Override
    public String title() {
        return "check stopped members";
    }

    @Override
    public String target() {
        return cluster.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return inspect(RunningCluster.LONGEST_LOOK);
    }

    /** @param deadline for the members to answer; a cluster that takes longer counts as not running */
    StepState inspect(Duration deadline) throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            if (!(ClusterProbe.look(client, deadline) instanceof ClusterState state)
                    || !state.quorum()
                    || state.leader().filter(MemberState::healthy).isEmpty()) {
                return StepState.done();
            }
            for (Node node : nodes) {
                if (isSilent(node, state) && isAhead(node, client)) {
                    return StepState.blocked(
                            node.name() + " has writes that the cluster lacks, and could lose them if it is started",
                            "keep them with 'recover force-new-cluster %1$s --from %2$s', or give them up with 'recover member %2$s %1$s'"
                                    .formatted(cluster.name(), node.name()));
                }
            }
            return StepState.done();
        }
    }

    private static boolean isSilent(Node node, ClusterState state) {
        return state.members().stream()
                .anyMatch(member ->
                        node.isCalled(member.name()) && member.status().isEmpty());
    }

    /** False if either side cannot be read: that must not keep a member down. */
    private static boolean isAhead(Node node, EtcdClient client) throws InterruptedException {
        try {
            Optional<DataDirectory> data = node.readData();
            ResponseHeader now = client.keys().range(RangeRequest.HEALTH).header();
            return data.filter(found -> found.clusterId() == now.clusterId() && found.revision() > now.revision())
                    .isPresent();
        } catch (OperatorException _) {
            return false;
        }
    }
}
