package dev.quorate.change.runner;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/** Has no steps. Running it gives the hosts what the command {@code name} has written into the journal outside of a plan. */
public record ShareJournal(String name) implements ClusterOperation {

    /** Does nothing if the hosts have the journal. If they cannot be updated now, the next change does it. */
    public static void run(OperationRunner operations, Invocation invocation, KnownCluster cluster) throws Exception {
        if (invocation.dryRun() || !new LocalCopy(cluster).hasUnsharedChanges()) {
            return;
        }
        var operation = new ShareJournal(invocation.command().words());
        try {
            // The command may have changed the applied settings since it read them, and must not begin again for that.
            operations.run(
                    RunRequest.of(invocation, cluster.withoutDraft(), operation).reportingTo(PlanListener.NONE));
        } catch (OperatorException e) {
            invocation.note("the shared record on the hosts will be updated with the next change: "
                    + e.failure().what());
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of();
    }

    /** No host is inspected. All are locked, as for any operation, and those that answer get the record. */
    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return List.of();
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("the shared record on the hosts will be updated");
    }
}
