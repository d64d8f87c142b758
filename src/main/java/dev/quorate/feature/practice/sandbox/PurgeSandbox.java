package dev.quorate.feature.practice.sandbox;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Stops all members and deletes their data. Snapshots and other copies of keys stay in {@code directory}.
 *
 * @param forget removes the context of the sandbox
 */
record PurgeSandbox(Path directory, Runnable forget) implements ClusterOperation {

    @Override
    public String name() {
        return "sandbox down --purge";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(
                MemberChange.stage(cluster, StopMember::regardlessOfQuorum),
                Stage.of(new DeleteSandbox(cluster.tools().here(), cluster.clusterDirectory())));
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        forget.run();
        if (Files.exists(directory)) {
            invocation.note(kept() + "; to remove them, delete that directory");
        }
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss("the members' data and the certificates will be deleted; " + kept(), Sandbox.NAME);
    }

    private String kept() {
        return "any snapshots, undo files and command history, which can contain your keys, stay in " + directory;
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }

    @Override
    public boolean keepsHost(NodeSpec member) {
        return false;
    }
}
