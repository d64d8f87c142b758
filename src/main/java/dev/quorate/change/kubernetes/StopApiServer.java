package dev.quorate.change.kubernetes;

import dev.quorate.base.time.Polling;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Stops an API server with its controller manager and scheduler.
 *
 * @param replaced whether the data for which they are stopped is in place already
 */
record StopApiServer(ControlPlane pods, Polling.Condition replaced) implements Step {
    @Override
    public StepLabel label() {
        return new StepLabel("stop API server", pods.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (replaced.holds()) {
            return StepState.done("etcd already has the new data");
        }
        ControlPlaneState state = pods.state();
        return state.isDown()
                ? StepState.done("not running")
                : StepState.needed(
                        "it caches the old data",
                        List.of("move the manifests of %s to %s"
                                .formatted(String.join(", ", state.programs()), ApiServers.STOPPED)));
    }

    @Override
    public void apply() throws InterruptedException {
        pods.stop();
    }

    @Override
    public Optional<Step> reversal() {
        return Optional.of(new StartApiServer(pods));
    }
}
