package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;

/** Puts the programs of a recovery on a host before any member is stopped: an image may lack them, and a download may fail. */
record ProvideRestoreTools(StagedData data, HostRestoreTools tools) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("copy recovery programs", data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!isNeeded() || tools.areOnHost(data.node(), data.directory())) {
            return StepState.done();
        }
        List<String> changes = new ArrayList<>(List.of("copy them to " + data.directory()));
        if (!data.node().programs().mayDiffer()) {
            tools.source(data.node()).ifPresent(changes::add);
        }
        return StepState.needed("they are not installed on the host", changes);
    }

    /** A member that joins restores nothing, but its data may turn out to be the best. */
    private boolean isNeeded() throws InterruptedException {
        Node node = data.node();
        return data.joins() ? node.files().exists(node.data()) : data.progress() == StagedData.Progress.NOTHING;
    }

    @Override
    public void apply() throws InterruptedException {
        data.begin();
        tools.prepare(data.node(), data.directory());
    }
}
