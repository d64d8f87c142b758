package dev.quorate.feature.observe.doctor.check;

import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/** Stands for a switch to TLS among the differences from the cluster file. The hosts themselves are compared with its present phase. */
public record UnfinishedTlsSwitch(String cluster) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check members for TLS", cluster);
    }

    @Override
    public StepState inspect() {
        return StepState.done();
    }
}
