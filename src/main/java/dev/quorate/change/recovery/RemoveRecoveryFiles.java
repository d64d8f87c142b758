package dev.quorate.change.recovery;

import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/**
 * Deletes what a completed recovery left on a host, except the old data.
 *
 * @param ended whether the recovery is known to be complete or is given up, so that nothing that is left is needed
 */
record RemoveRecoveryFiles(StagedData data, boolean ended) implements GuardedStep {

    @Override
    public StepLabel label() {
        return new StepLabel("delete temporary files", data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!data.hasRemains()) {
            return StepState.done();
        }
        return ended || data.progress() == StagedData.Progress.REPLACED
                ? StepState.needed("the recovery no longer needs them")
                : StepState.unknownUntil(ReplaceData.TITLE, "the member does not have its new data");
    }

    @Override
    public void apply() throws InterruptedException {
        data.clear();
    }
}
