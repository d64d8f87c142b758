package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Commands that break a cluster for practice.
 *
 * @param withNewestRelease returns a cluster with the newest available patch release of another version, only in memory
 */
public record DrillFeature(
        SharedServices shared,
        SnapshotTaker snapshots,
        BiFunction<KnownCluster, EtcdVersion, KnownCluster> withNewestRelease)
        implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new DrillCommands(
                new ClusterChoice(shared.stateDirectory(), shared.sessions()),
                () -> new DrillRunner(shared.operationsOnLostHosts(), shared.clients(), shared.clock()),
                invocation -> new DrillTools(
                        snapshots, withNewestRelease, shared.passphrases().once(invocation))));
    }
}
