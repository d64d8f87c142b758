package dev.quorate.feature.data.lock;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.EtcdctlMode;
import java.util.List;

/** Commands for locks and elections. */
public record LockFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new LockCommands(shared.connections(), EtcdctlMode.isOn(shared.environment())));
    }
}
