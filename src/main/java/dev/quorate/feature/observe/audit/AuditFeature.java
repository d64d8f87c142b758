package dev.quorate.feature.observe.audit;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandParser;
import java.util.List;

/** The commands that show what was done. */
public record AuditFeature(SharedServices shared, CommandParser parser) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new AuditCommands(shared.stateDirectory(), parser, shared.clock()));
    }
}
