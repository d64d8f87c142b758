package dev.quorate.change.step.member;

import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import java.util.Optional;

/** A step that can start a member that was down. */
public interface ReturningStep extends Step {

    /** The cluster, if this step has started one of its members with the data that it had before, or has restarted one on order. */
    Optional<RunningCluster> returnedTo();

    /** {@link #returnedTo} of {@code step} or of the step that it wraps; empty for other steps. */
    static Optional<RunningCluster> clusterOf(Step step) {
        return switch (step) {
            case ReturningStep returning -> returning.returnedTo();
            case ForwardingStep forwarding -> clusterOf(forwarding.wrapped());
            default -> Optional.empty();
        };
    }
}
