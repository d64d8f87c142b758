package dev.quorate.cluster.restart;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.Running;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** A request to restart a member. It is fulfilled when another process runs than at first. */
public final class RestartOrder implements RestartCause {

    private final Node node;
    private volatile Optional<Seen> first;

    /** The id of the process that ran at some time, if any. */
    private record Seen(Optional<Long> process) {}

    /** @param former id of the process that ran when the restart was requested; empty for the one that runs now */
    public RestartOrder(Node node, Optional<Long> former) {
        this.node = node;
        this.first = former.map(process -> new Seen(Optional.of(process)));
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ServiceStatus status = node.status();
        Optional<Long> process = status.process().map(Running::pid);
        Seen before = first.orElseGet(() -> new Seen(process));
        first = Optional.of(before);
        if (!status.alive()) {
            return StepState.needed("not running");
        }
        boolean another = !before.process().equals(process);
        return another ? StepState.done("restarted") : StepState.needed("a restart was requested");
    }
}
