package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;

/** Stops a member. If it is the leader, etcd itself moves the leadership to another member before it ends. */
public record StopMember(Node node) implements Step {

    @Override
    public String title() {
        return "stop member";
    }

    @Override
    public String target() {
        return node.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ServiceStatus status = node.status();
        return switch (status.state()) {
            case RUNNING -> StepState.needed("is running");
            case PAUSED -> StepState.needed("is paused");
            case STOPPED, DEAD ->
                status.startPending()
                        ? StepState.needed("systemd is about to start it")
                        : StepState.done("not running");
        };
    }

    @Override
    public void apply() throws InterruptedException {
        node.host().services().stop(node.service());
    }
}
