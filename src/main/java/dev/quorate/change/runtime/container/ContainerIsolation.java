package dev.quorate.change.runtime.container;

import static dev.quorate.change.runtime.container.ContainerRuntime.containerOf;

import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.runtime.Isolated;
import dev.quorate.cluster.container.ContainerDefinition;
import dev.quorate.cluster.container.ContainerInspector;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A container may publish its ports under other numbers or not at all, and mounts some files of its host. */
final class ContainerIsolation extends Isolated {

    /** Whether its client port is not published. */
    static boolean servesOnlyInside(NodeSpec member) {
        return member.container()
                .filter(container -> container.endpoint().isEmpty())
                .isPresent();
    }

    @Override
    public Optional<NodeSettings> settingsAtAddress(ClusterSpec cluster, NodeSpec member) {
        return Optional.empty();
    }

    @Override
    public String networkProcess(NodeLayout layout) throws InterruptedException {
        return servesOnlyInside(layout.member())
                ? layout.node()
                        .status()
                        .process()
                        .map(ServiceStatus.Running::pid)
                        .orElse(0L)
                        .toString()
                : "";
    }

    /** A container that its engine keeps restarting got its published ports, and holds them from time to time. */
    @Override
    public List<URI> portsOnHost(Node node, List<URI> urls) throws InterruptedException {
        Optional<ContainerDefinition> found = new ContainerInspector(node.host()).definition(containerOf(node));
        if (found.isEmpty() || new Containers(node.host()).isJoining(containerOf(node))) {
            return List.of();
        }
        if (found.get().usesHostNetwork()) {
            return urls;
        }
        return node.status().inactive() ? found.get().published() : List.of();
    }

    @Override
    public List<Path> filesOnHost(Node node, List<Path> files) throws InterruptedException {
        if (files.isEmpty()) {
            return files;
        }
        List<ContainerDefinition.Mount> mounts = new ContainerInspector(node.host())
                .definition(containerOf(node))
                .map(ContainerDefinition::mounts)
                .orElse(List.of());
        return files.stream()
                .filter(file -> mounts.stream().anyMatch(mount -> !mount.onDemand() && file.startsWith(mount.source())))
                .toList();
    }
}
