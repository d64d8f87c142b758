package dev.quorate.feature.practice.sandbox;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** Commands for the sandbox. */
public record SandboxFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new SandboxCommands(this::sandbox, shared::operations, shared::clusterContexts));
    }

    private Sandbox sandbox() {
        return new Sandbox(shared.stateDirectory(), shared.clusterHosts(), new NewSandbox(shared.binaries()));
    }
}
