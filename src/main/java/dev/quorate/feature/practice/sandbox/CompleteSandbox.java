package dev.quorate.feature.practice.sandbox;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** Installs the programs and start scripts that the members of an {@link EarlierSandbox} lack. Starts and stops nothing. */
record CompleteSandbox(String name) implements ClusterOperation {

    @Override
    public List<Stage> plan(OperationContext cluster) {
        ClusterStages stages = new ClusterStages(cluster, PlanOptions.NONE);
        return List.of(stages.fetchEtcd(), stages.installEtcd(), stages.writeUnits());
    }

    @Override
    public boolean asks() {
        return false;
    }

    @Override
    public PlanDetail detail() {
        return PlanDetail.BRIEF;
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
