package dev.quorate.feature.practice.sandbox;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Starts, stops or disturbs members of the sandbox. This needs no confirmation, because the sandbox is for practice.
 *
 * @param name the command
 */
record MemberChange(String name, List<NodeSpec> members, BiFunction<Node, RunningCluster, Step> change)
        implements ClusterOperation {

    MemberChange {
        members = List.copyOf(members);
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return members;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(stage(cluster, node -> change.apply(node, cluster.etcd())));
    }

    /**
     * A leader that is stopped together with its followers waits 7 s for a successor. Three members avoid that if they stop in
     * turn: the leader then has either a quorum or no follower.
     */
    static Stage stage(OperationContext cluster, Function<Node, Step> step) {
        List<Node> nodes = OperationContext.nodes(cluster.reached());
        return nodes.size() == 3 ? Stage.eachInTurn(nodes, step) : Stage.parallel(nodes, step);
    }

    @Override
    public boolean asks() {
        return false;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return ClusterUp.asShown(preview);
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
