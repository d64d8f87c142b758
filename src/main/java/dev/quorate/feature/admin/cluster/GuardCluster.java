package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.ManifestGuards;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/** Does for an existing cluster what {@code cluster up} does last for a new one, and nothing else. */
record GuardCluster(RestartRules rules) implements ClusterOperation {
    @Override
    public String name() {
        return "cluster guard";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        if (cluster.cluster().isNew()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    cluster.spec().name() + " was not built or adopted on this machine",
                    "build the cluster with 'cluster up', or adopt it with 'cluster adopt'");
        }
        if (cluster.all().size() == 1) {
            MemberOwner.require(OwnerTask.GUARD_ONLY_MEMBER, cluster.spec());
        }
        ClusterStages stages = new ClusterStages(cluster, PlanOptions.NONE);
        return List.of(
                stages.checkRecord(),
                Stage.parallel(
                        cluster.current(), member -> new PreventEmptyStart(member, PreventEmptyStart.Purpose.GUARD)),
                new ManifestGuards(cluster).apply(rules),
                stages.recordCluster());
    }

    @Override
    public String settled() {
        return "the members already refuse to start without their data";
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public Risk risk(PlanReport preview) {
        boolean restarts = preview.outcomes().stream()
                .anyMatch(outcome ->
                        outcome.step() instanceof SwitchMember && outcome.before() instanceof StepState.Needed);
        return new Risk.Disruption("members will refuse to start without their data; "
                + (restarts
                        ? "pods whose manifest changes will be restarted one at a time"
                        : "no member will be restarted"));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.START;
    }
}
