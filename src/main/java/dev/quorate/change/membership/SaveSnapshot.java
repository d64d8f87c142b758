package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.SharedProbe;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Saves a snapshot before a change that cannot be undone. The cluster can be restored from it if the change goes wrong. It is saved on this
 * machine, unless it can be a {@link HostSnapshot}.
 */
public final class SaveSnapshot implements Step {

    private final Host here;
    private final Path file;
    private final RunningCluster from;
    private final SnapshotTaker snapshots;
    private final Progress state;
    private List<NodeLayout> staying = List.of();
    private Optional<HostSnapshot> onHost = Optional.empty();
    private boolean savedOnHost;

    /** @param from the members to save it from */
    public SaveSnapshot(Host here, Path file, RunningCluster from, SnapshotTaker snapshots, Progress state) {
        this.here = here;
        this.file = file;
        this.from = from;
        this.snapshots = snapshots;
        this.state = state;
    }

    /** How far the change is that the snapshot is saved for. */
    @FunctionalInterface
    public interface Progress {

        /** Why it is too late for a snapshot; empty if the change has not been made yet. */
        Optional<String> made(EtcdClient client) throws InterruptedException;
    }

    /**
     * @param change for the name of the file: {@code 3.6.16}
     * @param staying the members to save it from, whose hosts may keep it
     */
    public static SaveSnapshot before(
            String change,
            OperationContext cluster,
            List<NodeLayout> staying,
            SnapshotTaker snapshots,
            Progress state) {
        Path file = file(cluster.clusterDirectory().directory(), change, cluster.timestamp());
        var step = new SaveSnapshot(cluster.tools().here(), file, cluster.etcd(staying), snapshots, state);
        step.staying = List.copyOf(staying);
        return step;
    }

    RunningCluster from() {
        return from;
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
        if (savedOnHost) {
            return StepState.done(location().toString());
        }
        try (EtcdClient client = from.connect()) {
            Optional<String> made = state.made(client);
            if (made.isPresent()) {
                return StepState.done(made.get());
            }
            onHost = findHost(client);
        }
        Path where = onHost.map(HostSnapshot::location).orElse(file);
        return StepState.needed(
                "as a backup before the first change",
                List.of(new Change.KeepingChange("save " + where, "snapshot", where)));
    }

    private Optional<HostSnapshot> findHost(EtcdClient client) throws InterruptedException {
        List<NodeLayout> distant = staying.stream().filter(HostSnapshot::suits).toList();
        if (distant.isEmpty()) {
            return Optional.empty();
        }
        ClusterState cluster = SharedProbe.of(client);
        return distant.stream()
                .flatMap(member -> HostSnapshot.on(member, cluster, String.valueOf(file.getFileName())).stream())
                .findFirst();
    }

    private Path location() {
        return savedOnHost ? onHost.orElseThrow().location() : file;
    }

    @Override
    public void apply() throws InterruptedException {
        savedOnHost = onHost.isPresent() && onHost.get().save();
        if (savedOnHost) {
            return;
        }
        here.files().makeDirectory(file.resolveSibling(""), FileAccess.PRIVATE_DIRECTORY);
        try (EtcdClient client = from.connect()) {
            snapshots.save(client, file);
        }
    }

    @Override
    public List<String> details() {
        // The plan has named the place, unless the host has failed to save it.
        return onHost.isPresent() && !savedOnHost ? List.of() : notes();
    }

    @Override
    public List<String> notes() {
        return List.of("a snapshot from before the change is saved in " + location());
    }
}
