package dev.quorate.feature.data.mirror;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** The command that mirrors keys to another cluster. */
public record MirrorFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new MirrorCommands(shared.sessions(), shared.connections(), shared.clients()));
    }
}
