package dev.quorate.feature.admin.member;

import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.EtcdctlMode;
import java.util.List;
import java.util.Optional;

/** Commands for the members of a cluster and its leader. */
public record MemberFeature(SharedServices shared, SnapshotTaker snapshots) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(
                new MemberCommands(
                        shared.sessions(),
                        shared.connections(),
                        EtcdctlMode.isOn(shared.environment()),
                        new ManualStart(shared),
                        new RemovedMember(shared),
                        new WholeJob(() -> shared.clusterChoice().hasOtherEndpoints()
                                ? Optional.empty()
                                : shared.clusterChoice()
                                        .savedInUse()
                                        .filter(cluster -> !cluster.isNew())
                                        .map(KnownCluster::spec))),
                new LeaderCommands(shared.connections(), EtcdctlMode.isOn(shared.environment())),
                new ReplaceCommands(shared.memberChanges(snapshots), new EndpointReplacement(shared, snapshots)));
    }
}
