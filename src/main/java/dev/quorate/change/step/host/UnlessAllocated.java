package dev.quorate.change.step.host;

import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;

/** Skips a step that prepares the account or the directories of a member if its {@link DataOwner} is made at each start. */
public record UnlessAllocated(Node node, Step wrapped) implements ForwardingStep {

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        return state instanceof StepState.Done || !DataOwner.of(node).allocated()
                ? state
                : StepState.done("systemd creates the user and its directories");
    }
}
