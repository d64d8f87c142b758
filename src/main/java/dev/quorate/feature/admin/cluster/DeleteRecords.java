package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;

/** Deletes what this machine has recorded about a cluster that was removed. */
record DeleteRecords(Host here, ClusterDirectory cluster) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("delete record", here.name());
    }

    @Override
    public StepState inspect() {
        return records().isEmpty() ? StepState.done() : StepState.needed("the records still exist");
    }

    @Override
    public void apply() throws InterruptedException {
        for (Path record : records()) {
            here.files().delete(record);
        }
    }

    private List<Path> records() {
        return cluster.files(StateFile.Deletion.WITH_CLUSTER).stream()
                .map(JournalFile::path)
                .toList();
    }
}
