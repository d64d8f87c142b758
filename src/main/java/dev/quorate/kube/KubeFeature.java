package dev.quorate.kube;

import dev.quorate.command.CommandGroup;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import java.util.List;

/** Commands that read the objects of Kubernetes. */
public record KubeFeature(SharedServices shared) implements Feature {
    @Override
    public List<CommandGroup> commands() {
        return List.of(new KubeCommands(shared.connections()));
    }
}
