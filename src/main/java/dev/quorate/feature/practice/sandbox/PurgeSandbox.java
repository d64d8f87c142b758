package dev.quorate.feature.practice.sandbox;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/**
 * Stops all members and deletes all data of the sandbox.
 *
 * @param forget removes the context of the sandbox
 */
record PurgeSandbox(Runnable forget) implements ClusterOperation {

    @Override
    public String name() {
        return "sandbox down --purge";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(
                Stage.parallel(OperationContext.nodes(cluster.reached()), StopMember::regardlessOfQuorum),
                Stage.of(new DeleteSandbox(cluster.tools().here(), cluster.clusterDirectory())));
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        forget.run();
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss("all data of the sandbox will be deleted", Sandbox.NAME);
    }
}
