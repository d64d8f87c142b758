package dev.quorate.feature.observe.clients;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** Shows who uses a cluster. */
public record ClientsFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new ClientsCommands(new ClientInventory(shared)));
    }
}
