package dev.quorate.change.step.member;

import dev.quorate.change.step.host.Leftovers;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves aside data that another etcd left in the member's data directory, such as that of the one-member cluster that a
 * distribution's package starts when it is installed. An etcd that still runs on that data is stopped.
 *
 * @param token the token of the member's cluster
 */
public record MoveLeftoversAside(Node node, String token, MoveDataAside wrapped) implements ForwardingStep {

    /** @param mark a timestamp, appended to the new name */
    public MoveLeftoversAside(Node node, String token, String mark) {
        this(node, token, new MoveDataAside(node, mark));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("move leftovers aside", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> found = Leftovers.of(node, token);
        if (node.joined() || found.isEmpty()) {
            return StepState.done("none");
        }
        Optional<StepState.Blocked> refusal = StorageProblem.ofMoving(node);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return StepState.needed(
                Leftovers.place(node) + " contains the data of another etcd: " + String.join(", ", found),
                Stream.concat(Stream.of(Change.of("stop " + node.service())), wrapped.plannedChanges().stream())
                        .toList());
    }

    @Override
    public void apply() throws InterruptedException {
        StopMember.regardlessOfQuorum(node).apply();
        wrapped.apply();
    }
}
