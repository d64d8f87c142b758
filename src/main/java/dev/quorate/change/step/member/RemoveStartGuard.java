package dev.quorate.change.step.member;

import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Removes the drop-in of a {@link StartGuard} from a host that no longer has a member, or whose member is to join again. */
public record RemoveStartGuard(Node node) implements Step {
    @Override
    public StepLabel label() {
        return new StepLabel("remove drop-in", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        StartGuard guard = new StartGuard(node);
        return guard.exists()
                ? StepState.needed("the drop-in exists", List.of("delete " + guard.dropIn()))
                : StepState.done();
    }

    @Override
    public void apply() throws InterruptedException {
        new StartGuard(node).remove();
    }
}
