package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.Invocation;
import java.util.List;

/** Commands that upgrade and downgrade a running cluster. */
public record UpgradeFeature(SharedServices shared, SnapshotTaker snapshots) implements Feature {

    /** Returns {@code cluster} with {@code latest} in its file, or with the newest earlier patch release that this machine can install. Nothing is saved. */
    public static KnownCluster withNewestRelease(KnownCluster cluster, EtcdVersion latest) {
        var file = new VersionedFile(cluster);
        return file.with(file.newestPresent(latest, 0));
    }

    @Override
    public List<CommandGroup> commands() {
        return List.of(group());
    }

    /** Continues an upgrade or a downgrade. */
    public void resume(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        group().run(invocation, cluster, order);
    }

    private UpgradeCommands group() {
        return new UpgradeCommands(shared.clusterChoice(), shared::operations, shared.clients(), snapshots);
    }
}
