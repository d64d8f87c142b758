package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Stops the second member, and gets no further. */
record StopAndFail(boolean interrupted) implements ClusterOperation {
    @Override
    public String name() {
        return "cluster flag";
    }

    @Override
    public boolean asks() {
        return false;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("a member stops");
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        Node node = cluster.reached().get(1).node();
        return List.of(Stage.of(new Step() {
            @Override
            public StepLabel label() {
                return new StepLabel("restart member", node.name());
            }

            @Override
            public StepState inspect() {
                return StepState.needed("outdated");
            }

            @Override
            public void apply() throws InterruptedException {
                node.host().services().stop(node.service());
                if (interrupted) {
                    throw new InterruptedException();
                }
                throw OperatorException.of(ExitCode.ERROR, "the connection was lost");
            }
        }));
    }
}
