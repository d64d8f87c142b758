package dev.quorate.member;

import dev.quorate.cluster.ReplaceCommands;
import dev.quorate.command.CommandGroup;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.operation.SnapshotTaker;
import java.util.List;

/** Commands for the members of a cluster and its leader. */
public record MemberFeature(SharedServices shared, SnapshotTaker snapshots) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(
                new MemberCommands(shared.connections()),
                new LeaderCommands(shared.connections()),
                new ReplaceCommands(shared.memberChanges(snapshots)));
    }
}
