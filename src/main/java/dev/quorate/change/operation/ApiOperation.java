package dev.quorate.change.operation;

import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.session.health.ClusterState;
import java.util.List;

/**
 * A change that is made through etcd's API alone. It needs endpoints, but no access to hosts and no cluster file.
 * {@link ApiOperationRunner} runs it.
 */
public interface ApiOperation {

    /** The command that runs it: {@code space recover}. */
    String name();

    /**
     * Returns the stages, in order. Called for each dry run and again for the real run, so it must only build steps.
     *
     * @param state of the cluster before the operation
     */
    List<Stage> plan(RunningCluster cluster, ClusterState state);

    /** What the operator must confirm. Called only if the dry run found something to do. */
    Risk risk(PlanReport preview);

    /** What a terminal shows in place of the {@link #risk}, with every loss of it. */
    default PlanSummary summary(PlanReport preview) {
        return PlanSummary.STEPS.with(Topic.EFFECT, risk(preview).consequence());
    }

    /** Whether the command states the result itself, so that a terminal needs no line that says that the plan is done. */
    default boolean hasVerdict() {
        return false;
    }

    /** Tells the operator what to do while the plan runs. */
    default PlanListener listener(Invocation invocation) {
        return PlanListener.NONE;
    }
}
