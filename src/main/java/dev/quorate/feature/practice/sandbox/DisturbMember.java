package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.Services;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/** Simulates the failure of a member, for practice. */
record DisturbMember(Node node, Disturbance disturbance) implements GuardedStep {

    /** What happens to the member. */
    enum Disturbance {
        /** The process is killed, as in a crash. */
        KILL,
        /** The process keeps its connections, but does not respond. */
        PAUSE,
        /** The process continues after a pause. */
        RESUME
    }

    @Override
    public StepLabel label() {
        String title = switch (disturbance) {
            case KILL -> "kill member";
            case PAUSE -> "pause member";
            case RESUME -> "resume member";
        };
        return new StepLabel(title, node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ServiceStatus status = node.status();
        return switch (disturbance) {
            case KILL -> status.alive() ? StepState.needed("running") : StepState.done("not running");
            case PAUSE -> of(status.state(), State.PAUSED);
            case RESUME -> of(status.state(), State.RUNNING);
        };
    }

    private StepState of(State present, State wanted) {
        return switch (present) {
            case RUNNING, PAUSED ->
                present == wanted ? StepState.done() : StepState.needed("currently " + MemberStatus.word(present));
            case STOPPED, DEAD -> StepState.blocked("the member is not running", "run sandbox start " + node.name());
        };
    }

    @Override
    public void apply() throws InterruptedException {
        Services services = node.services();
        switch (disturbance) {
            case KILL -> services.kill(node.service());
            case PAUSE -> services.pause(node.service());
            case RESUME -> services.resume(node.service());
        }
    }
}
