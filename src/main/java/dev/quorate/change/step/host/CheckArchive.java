package dev.quorate.change.step.host;

import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/** Compares the archive that etcd is installed from with its checksum, before anything is changed. */
public record CheckArchive(UnpackArchive archive) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check archive", archive.target());
    }

    @Override
    public boolean changes() {
        return false;
    }

    /** Reports only what prevents unpacking. The archive is unpacked by a later step. */
    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = archive.inspect();
        return state instanceof StepState.Blocked ? state : StepState.done();
    }
}
