package dev.quorate.feature.practice.sandbox;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * {@code cluster up} for the sandbox. It needs no permission for disruptive changes, because nobody depends on the sandbox.
 */
record SandboxUp(ClusterUp up) implements ClusterOperation {

    private static final PlanOptions ANYTHING = PlanOptions.NONE.withPark(true).withOutage(true);

    /** @param ending runs when the cluster is up */
    SandboxUp(ClusterUp.Ending ending) {
        this(new ClusterUp(ANYTHING, ending));
    }

    @Override
    public String name() {
        return "sandbox up";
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
    public List<Stage> plan(OperationContext cluster) {
        return up.plan(cluster);
    }

    @Override
    public Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        return up.check(member, unreachable);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return up.risk(preview);
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return up.needs(member, cluster);
    }

    @Override
    public void begin(KnownCluster cluster) {
        up.begin(cluster);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {
        up.done(invocation, cluster, report);
    }

    @Override
    public OperationKind kind() {
        return OperationKind.SANDBOX_UP;
    }
}
