package dev.quorate.feature.data.watch;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** The command that watches keys. */
public record WatchFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new WatchCommands(shared.connections(), shared.environment()));
    }
}
