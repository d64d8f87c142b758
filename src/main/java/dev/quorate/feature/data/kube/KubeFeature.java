package dev.quorate.feature.data.kube;

import dev.quorate.feature.Feature;
import dev.quorate.feature.NameQuery;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CompletionKind;
import java.util.List;
import java.util.Map;

/** Commands that read and restore the objects of Kubernetes. */
public record KubeFeature(SharedServices shared) implements Feature {
    @Override
    public List<CommandGroup> commands() {
        return List.of(new KubeCommands(shared.connections(), shared::past), new KubeRepairCommands(shared));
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
