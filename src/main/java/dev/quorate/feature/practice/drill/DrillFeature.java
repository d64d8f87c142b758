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
 * @param withVersion returns a cluster with another version of etcd, only in memory
 */
public record DrillFeature(
        SharedServices shared, SnapshotTaker snapshots, BiFunction<KnownCluster, EtcdVersion, KnownCluster> withVersion)
        implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new DrillCommands(
                new ClusterChoice(shared.stateDirectory(), shared.sessions()),
                () -> new DrillRunner(shared.operationsOnLostHosts(), shared.clients(), shared.clock()),
                invocation -> new DrillTools(
                        snapshots, withVersion, shared.passphrases().once(invocation))));
    }
}
