package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import java.util.List;
import java.util.function.Function;

/** Has a single step, for the first member. */
record OneStep(Function<Node, Step> step) implements ClusterOperation {

    @Override
    public String name() {
        return "cluster flag";
    }

    @Override
    public Risk risk(PlanReport preview) {
        return Risk.Disruption.AS_SHOWN;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(Stage.of(step.apply(cluster.reached().getFirst().node())));
    }
}
