package dev.quorate.timeline;

import dev.quorate.command.CommandGroup;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import java.util.List;

/** The commands that show what was done. */
public record TimelineFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new AuditCommands(shared.home(), shared.clock()));
    }
}
