package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.step.member.ReturningStep;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** Unlike {@link StartMember}, this is not refused in a dry run, in which the data is still moved aside. */
record StartIfStopped(Node node, StartMember start) implements ReturningStep {

    @Override
    public StepLabel label() {
        return start.label();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return node.state() == ServiceStatus.State.RUNNING ? StepState.done() : StepState.needed("not running");
    }

    @Override
    public void apply() throws InterruptedException {
        DrillStep.run(start);
    }

    @Override
    public Optional<RunningCluster> returnedTo() {
        return start.returnedTo();
    }
}
