package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ReturningStep;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/** Stops the first member, and then finds that it must not be started. */
record StopAndRefuseStart() implements ClusterOperation {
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
        Node node = cluster.reached().getFirst().node();
        return List.of(Stage.of(new Stop(node)), Stage.of(new Start(node)));
    }

    private record Stop(Node node) implements Step {
        @Override
        public StepLabel label() {
            return new StepLabel("stop member", node.name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return node.status().alive() ? StepState.needed("running") : StepState.done();
        }

        @Override
        public void apply() throws InterruptedException {
            node.services().stop(node.service());
        }
    }

    private record Start(Node node) implements ReturningStep {
        @Override
        public StepLabel label() {
            return new StepLabel("start member", node.name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return node.status().alive() ? StepState.done() : StepState.blocked("it is a copy", "rebuild it");
        }

        @Override
        public void apply() {
            throw new AssertionError("the start was refused");
        }

        @Override
        public Optional<RunningCluster> returnedTo() {
            return Optional.empty();
        }
    }
}
