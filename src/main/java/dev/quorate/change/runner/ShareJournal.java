package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/** Has no steps. Running it gives the hosts what the command {@code name} has written into the journal outside of a plan. */
record ShareJournal(String name) implements ClusterOperation {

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
