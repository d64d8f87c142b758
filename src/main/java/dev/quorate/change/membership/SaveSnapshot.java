package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Saves a snapshot on this machine before a change that cannot be undone. The cluster can be restored from it if the change
 * goes wrong.
 *
 * @param from the members to save it from
 */
public record SaveSnapshot(Host here, Path file, RunningCluster from, SnapshotTaker snapshots, Progress state)
        implements Step {

    /** How far the change is that the snapshot is saved for. */
    @FunctionalInterface
    public interface Progress {

        /** Why it is too late for a snapshot; empty if the change has not been made yet. */
        Optional<String> made(EtcdClient client) throws InterruptedException;
    }

    /** @param change for the name of the file: {@code 3.6.16} */
    public static SaveSnapshot before(
            String change, OperationContext cluster, RunningCluster from, SnapshotTaker snapshots, Progress state) {
        Path file = file(cluster.clusterDirectory().directory(), change, cluster.timestamp());
        return new SaveSnapshot(cluster.tools().here(), file, from, snapshots, state);
    }

    /** @param directory the cluster's state directory */
    public static Path file(Path directory, String change, String timestamp) {
        return directory.resolve("snapshots").resolve("before-%s-%s.db".formatted(change, timestamp));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("save snapshot", from.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (here.files().exists(file)) {
            return StepState.done(file.toString());
        }
        try (EtcdClient client = from.connect()) {
            return state.made(client)
                    .map(StepState::done)
                    .orElseGet(() -> StepState.needed(
                            "as a backup before the first change",
                            List.of(new Change.KeepingChange("save " + file, "snapshot", file))));
        }
    }

    @Override
    public void apply() throws InterruptedException {
        here.files().makeDirectory(file.resolveSibling(""), FileAccess.PRIVATE_DIRECTORY);
        try (EtcdClient client = from.connect()) {
            snapshots.save(client, file);
        }
    }

    @Override
    public List<String> details() {
        return notes();
    }

    @Override
    public List<String> notes() {
        return List.of("a snapshot from before the change is saved in " + file);
    }
}
