package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.step.member.StopMember;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/** Stops a member before its data is replaced. One that already runs with the new data is left running. */
record StopOldMember(StagedData data) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel(member().title(), data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return data.progress() == StagedData.Progress.REPLACED
                ? StepState.done("has its new data")
                : member().inspect();
    }

    @Override
    public void apply() throws InterruptedException {
        // A leader that is asked to stop waits 7 s for a successor, and there is none. All that it acknowledged is in
        // its log.
        data.node().services().kill(data.node().service());
        member().apply();
    }

    private StopMember member() {
        return StopMember.regardlessOfQuorum(data.node());
    }
}
