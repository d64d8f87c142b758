package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Puts the programs of a recovery on a host before any member is stopped: an image may lack them, and a download may fail. */
record ProvideRestoreTools(StagedData data, HostRestoreTools tools) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("copy recovery programs", data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return (!data.joins() && data.progress() != StagedData.Progress.NOTHING)
                        || (data.joins()
                                && data.node()
                                        .host()
                                        .files()
                                        .stat(data.node().data())
                                        .isEmpty())
                        || tools.areOnHost(data.node(), data.directory())
                ? StepState.done()
                : StepState.needed("they are not installed on the host", List.of("copy them to " + data.directory()));
    }

    @Override
    public void apply() throws InterruptedException {
        data.begin();
        tools.prepare(data.node(), data.directory());
    }
}
