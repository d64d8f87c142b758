package dev.quorate.change.step.member;

import dev.quorate.change.node.Node;
import dev.quorate.change.step.host.Leftovers;
import dev.quorate.change.step.host.Parking;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves aside data that another etcd left in the member's data directory, such as that of the one-member cluster that a
 * distribution's package starts when it is installed. An etcd that still runs on that data is stopped.
 *
 * @param token the token of the member's cluster
 * @param mark a timestamp, appended to the new name
 */
public record ParkLeftovers(Node node, String token, String mark) implements Step {

    @Override
    public String title() {
        return "move leftovers aside";
    }

    @Override
    public String target() {
        return node.host().name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> found = Leftovers.of(node, token);
        if (node.joined() || found.isEmpty()) {
            return StepState.done("none");
        }
        return StepState.needed(
                node.dataDirectory() + " holds the data of another etcd: " + String.join(", ", found),
                Stream.concat(
                                Stream.of("stop " + node.service()),
                                new Parking(node, mark).changes(node.dataDirectory()).stream())
                        .toList());
    }

    @Override
    public void apply() throws InterruptedException {
        StopMember.regardlessOfQuorum(node).apply();
        new Parking(node, mark).move(node.dataDirectory());
    }

    @Override
    public List<String> notes() {
        return List.of(new Parking(node, mark).note(node.dataDirectory()));
    }
}
