package dev.quorate.change.step.member;

import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.Step;
import java.util.Optional;

/** A step that removes a member or touches its data. The runner applies it only after it has identified the member's host. */
public interface DestructiveStep extends GuardedStep {

    /** Empty if no member with a known host is affected. */
    Optional<Node> affected();

    static Optional<Node> affectedBy(Step step) {
        return step.unwrapped() instanceof DestructiveStep destructive ? destructive.affected() : Optional.empty();
    }
}
