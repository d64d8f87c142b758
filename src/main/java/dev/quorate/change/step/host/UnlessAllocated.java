package dev.quorate.change.step.host;

import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Skips a step that prepares the account or the directories of a member if its {@link DataOwner} is made at each start. */
public record UnlessAllocated(Node node, Step wrapped) implements ForwardingStep {

    public static Step account(NodeLayout layout) {
        var account = layout.spec().service().account();
        Step create = new CreateUser(layout.host(), account);
        return new UnlessAllocated(layout.node(), new TryProgramAsUser(create, layout.node()));
    }

    public static Step directories(NodeLayout layout, List<NodeDirectory> directories) {
        return new UnlessAllocated(layout.node(), new PrepareDirectories(layout.host(), directories));
    }

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        return state instanceof StepState.Done || !DataOwner.of(node).allocated()
                ? state
                : StepState.done("systemd creates the user and its directories");
    }
}
