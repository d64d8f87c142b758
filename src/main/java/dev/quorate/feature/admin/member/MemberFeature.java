package dev.quorate.feature.admin.member;

import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.EtcdctlMode;
import java.util.List;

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
                        new RemovedMember(shared)),
                new LeaderCommands(shared.connections(), EtcdctlMode.isOn(shared.environment())),
                new ReplaceCommands(shared.memberChanges(snapshots), new EndpointReplacement(shared, snapshots)));
    }
}
