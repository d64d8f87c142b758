package dev.quorate.kube;

import dev.quorate.command.CommandGroup;
import dev.quorate.command.CompletionKind;
import dev.quorate.feature.Feature;
import dev.quorate.feature.NameQuery;
import dev.quorate.feature.SharedServices;
import java.util.List;
import java.util.Map;

/** Commands that read the objects of Kubernetes. */
public record KubeFeature(SharedServices shared) implements Feature {
    @Override
    public List<CommandGroup> commands() {
        return List.of(new KubeCommands(shared.connections()));
    }

    @Override
    public Map<CompletionKind, NameQuery> nameQueries() {
        return Map.of(
                CompletionKind.KUBE_RESOURCE,
                (client, before, _) -> KubeNames.resources(client, before, ""),
                CompletionKind.KUBE_OBJECT,
                KubeNames::objects,
                CompletionKind.KUBE_NAMESPACE,
                KubeNames::namespaces);
    }
}
