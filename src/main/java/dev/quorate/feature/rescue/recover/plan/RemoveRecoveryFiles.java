package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;

/**
 * Deletes what a completed recovery left on a host, except the old data.
 *
 * @param verified whether the new cluster is known to be complete, so that anything left can only be from an interrupted
 *     deletion
 */
record RemoveRecoveryFiles(StagedData data, boolean verified) implements Step {

    @Override
    public String title() {
        return "delete temporary files";
    }

    @Override
    public String target() {
        return data.node().name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!data.hasRemains()) {
            return StepState.done();
        }
        return verified || data.progress() == StagedData.Progress.REPLACED
                ? StepState.needed("the new cluster is verified")
                : StepState.unknownUntil(ReplaceData.TITLE);
    }

    @Override
    public void apply() throws InterruptedException {
        data.clear();
    }
}
