package dev.quorate.change.membership;

import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * A step on the files of a member that has left its host. It is skipped if their disk has failed: that is a reason to leave,
 * and data of a removed member does no harm where it is.
 */
record IfDataCanMove(Node node, Step wrapped) implements ForwardingStep {

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState.Blocked> refusal = StorageProblem.ofMoving(node);
        return refusal.isEmpty()
                ? wrapped.inspect()
                : StepState.done(
                        "skipped",
                        List.of("the data and the etcd user are kept on the old host: "
                                + refusal.get().reason()));
    }
}
