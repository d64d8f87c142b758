package dev.quorate.change.kubernetes;

import dev.quorate.base.failure.Hint;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Stops a controller manager, and leaves the API server running.
 *
 * @param beforeStop makes sure that somebody starts it again
 */
record StopControllerManager(ControlPlane pods, Runnable beforeStop) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("stop controller manager", pods.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ControlPlaneState state = pods.state();
        Optional<String> obstacle = state.controllersObstacle();
        if (obstacle.isPresent()) {
            return StepState.blocked(obstacle.get(), Hint.AGAIN);
        }
        return state.areControllersDown()
                ? StepState.done("not running")
                : StepState.needed(
                        "it remembers deleted owners", List.of("move its manifest to " + ApiServers.STOPPED));
    }

    @Override
    public void apply() throws InterruptedException {
        beforeStop.run();
        pods.stopControllers();
    }
}
