package dev.quorate.change.up;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Set;

/**
 * Starts the members that are down with the files that they have, and changes nothing else. It needs neither a quorum nor all hosts.
 *
 * @param only the members to start; empty for all
 * @param ending runs when they serve
 */
public record StartStoppedMembers(Set<String> only, ClusterUp.Ending ending) implements ClusterOperation {

    @Override
    public boolean isRepair() {
        return true;
    }

    @Override
    public String name() {
        return "cluster up --start-only" + RepairMembers.flags(only);
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        if (cluster.cluster().isNew()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    cluster.name() + " has not been created yet",
                    "run 'cluster up' without --start-only");
        }
        List<String> left = UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                .filter(other -> other.progress().exclusive())
                .map(UnfinishedOperation::member)
                .toList();
        List<NodeLayout> members = cluster.current().stream()
                .filter(member -> !left.contains(member.name()))
                .toList();
        List<Node> peers = members.stream().map(NodeLayout::asInstalled).toList();
        List<NodeLayout> named = members.stream()
                .filter(member -> only.isEmpty() || only.contains(member.name()))
                .toList();
        List<Node> nodes = named.stream().map(NodeLayout::asInstalled).toList();
        OperationTools tools = cluster.tools();
        return List.of(
                new ClusterStages(cluster.only(members), PlanOptions.NONE).checkRecord(),
                Stage.eachInTurn(nodes, node -> StartMember.among(peers, node, cluster.etcd())),
                Stage.of(new AwaitHealthy(
                                cluster.name(),
                                nodes,
                                tools.clients(),
                                cluster.etcd(named).settings(),
                                tools.polling()))
                        .onlyIf(!nodes.isEmpty()));
    }

    /** Starts the members, and then fails with the commands that end {@code other}. */
    List<Stage> before(UnfinishedOperation other, OperationContext cluster) {
        return Stage.sequence(plan(cluster), List.of(Stage.of(new CheckFinished(cluster.name(), other))));
    }

    private record CheckFinished(String cluster, UnfinishedOperation other) implements CheckStep {

        @Override
        public StepLabel label() {
            return new StepLabel("check unfinished changes", cluster);
        }

        @Override
        public StepState inspect() {
            return StepState.blocked(other.statement(), other.remedy());
        }
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return only.contains(member.name());
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return !only.contains(member.name());
    }

    @Override
    public boolean keepsRunning(NodeSpec member) {
        return only.isEmpty() || only.contains(member.name());
    }

    @Override
    public OperationKind kind() {
        return OperationKind.START;
    }

    @Override
    public String settled() {
        return "no member is stopped";
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        return PlanSummary.of("start the stopped members with the files that they have", Listed.ALL);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("the stopped members will be started with the files that they have");
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {
        ending.of(invocation, cluster);
    }
}
