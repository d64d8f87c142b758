package dev.quorate.feature.data.kube;

import dev.quorate.change.kubernetes.ControllerManagers;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** The part of {@code kube restore} that stops the controller managers. {@link ControllerPause} starts them again. */
record StopControllerManagers(ControllerManagers managers) implements ClusterOperation {

    @Override
    public String name() {
        return "kube restore";
    }

    @Override
    public void survey(OperationContext cluster) throws InterruptedException {
        managers.survey(cluster);
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(managers.stop());
    }

    @Override
    public Risk risk(PlanReport preview) {
        return Risk.Disruption.AS_SHOWN;
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    @Override
    public boolean isRepair() {
        return true;
    }
}
