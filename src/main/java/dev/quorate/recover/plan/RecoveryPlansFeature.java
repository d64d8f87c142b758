package dev.quorate.recover.plan;

import dev.quorate.command.CommandGroup;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import java.util.List;

/** Commands that rebuild a lost cluster. */
public record RecoveryPlansFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new RecoveryCommands(shared));
    }
}
