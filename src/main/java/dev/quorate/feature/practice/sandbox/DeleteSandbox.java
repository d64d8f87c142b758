package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes the files of the sandbox except its snapshots. The records and the cluster file are deleted first. If this is
 * interrupted, the next sandbox finds members of another cluster and moves them aside; otherwise it would find a cluster
 * without its data.
 */
record DeleteSandbox(Host host, ClusterDirectory clusterDirectory) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("delete sandbox", Sandbox.NAME);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> present = new ArrayList<>();
        for (Path path : inOrder()) {
            if (host.files().stat(path).isPresent()) {
                present.add("delete " + path);
            }
        }
        return present.isEmpty()
                ? StepState.done("there are no files")
                : StepState.needed("including its data", present);
    }

    @Override
    public void apply() throws InterruptedException {
        for (Path path : inOrder()) {
            host.files().delete(path);
        }
    }

    private List<Path> inOrder() {
        return Stream.concat(
                        clusterDirectory.files(StateFile.Deletion.WITH_CLUSTER).stream()
                                .map(JournalFile::path),
                        Stream.of(clusterDirectory.file(), clusterDirectory.members(), clusterDirectory.pki()))
                .toList();
    }
}
