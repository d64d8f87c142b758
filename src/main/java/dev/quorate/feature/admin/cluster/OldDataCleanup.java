package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Visible;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** Deletes the old data that the operator has seen in the list, and nothing that has appeared since. */
record OldDataCleanup(String cluster, List<OldDataView.Row> chosen) implements ClusterOperation {

    @Override
    public String name() {
        return "cluster old-data --delete";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        List<Node> nodes = OperationContext.nodes(context.reached());
        RunningCluster running = context.etcd();
        KnownMembership known = membership(context);
        return chosen.stream()
                .flatMap(row -> nodes.stream()
                        .filter(node -> node.name().equals(row.member()))
                        .map(node -> Stage.of(
                                new DeleteOldData(row.data(), node, running, known, context.clusterDirectory()))))
                .toList();
    }

    static KnownMembership membership(OperationContext context) {
        try {
            return KnownMembership.of(context.cluster(), OperationContext.nodes(context.current()));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss(
                "%s of old data will be deleted permanently, including values that clients have changed or deleted since"
                        .formatted(ByteSize.text(chosen.stream()
                                .mapToLong(row -> row.facts().bytes())
                                .sum())),
                cluster);
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        return PlanSummary.of("delete old data", PlanSummary.Listed.NONE)
                .with(
                        PlanSummary.Topic.CHANGES,
                        chosen.stream()
                                .flatMap(row -> row.data().parts().stream()
                                        .map(part -> Visible.line("delete %s on %s".formatted(part, row.member()))))
                                .toList())
                .with(PlanSummary.Topic.LOSES, risk(preview).consequence())
                .with(PlanSummary.Topic.KEEPS, "the running cluster, which has these keys or their later changes");
    }
}
