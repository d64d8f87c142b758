package dev.quorate.change.step.member;

import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** Keeps a step that writes a member's settings from changing its data directory, name or peer URLs as a side effect; see {@link MemberOnHost}. */
public record IdentityGuard(Step wrapped, NodeLayout layout) implements ForwardingStep {

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        Optional<StepState.Blocked> refusal =
                state instanceof StepState.Needed ? new MemberOnHost(layout).refusal() : Optional.empty();
        return refusal.isPresent() ? refusal.get() : state;
    }
}
