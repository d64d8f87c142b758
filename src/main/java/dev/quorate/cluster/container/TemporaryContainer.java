package dev.quorate.cluster.container;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.cluster.container.ContainerDefinition.Network;
import dev.quorate.cluster.node.FirstStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A container that takes the place of a stopped member for its first start: it has the same image, volumes, networks and settings,
 * but joins the existing cluster. etcd ignores the {@code initial-*} settings of the real container once the data exists.
 */
public record TemporaryContainer(MemberContainer member, String initialCluster) {

    /** The networks that the engines create by themselves. They have no aliases. */
    private static final Set<String> PREDEFINED = Set.of("bridge", "default", "podman");

    /** Runs etcd until it has joined the cluster and caught up, then removes the container. */
    public CommandResult run(Duration limit) throws InterruptedException {
        List<String> further = member.definition().networks().stream()
                .skip(1)
                .map(network -> String.join(" ", identity(network, "--alias=")) + " " + network.name())
                .toList();
        return new Containers(member.host()).join(member.definition().id(), options(), further, limit);
    }

    List<String> options() {
        ContainerDefinition definition = member.definition();
        List<String> options = new ArrayList<>(definition.options());
        definition.mounts().forEach(mount -> options.add(mount.option()));
        definition.ports().forEach(port -> options.add("--publish=" + port));
        if (definition.usesHostNetwork()) {
            options.add("--network=host");
        } else {
            options.add("--network=" + definition.networks().getFirst().name());
            options.addAll(identity(definition.networks().getFirst(), "--network-alias="));
        }
        if (!definition.traits().user().isEmpty()) {
            options.add("--user=" + definition.traits().user());
        }
        FirstStart.variables(member.settings(), initialCluster)
                .forEach((name, value) -> options.add("--env=" + name + "=" + value));
        options.addAll(List.of(
                "--workdir=" + definition.traits().workingDirectory(),
                "--no-healthcheck",
                "--entrypoint=" + definition.program(),
                definition.imageId()));
        return options;
    }

    private List<String> identity(Network network, String aliasOption) {
        List<String> options = new ArrayList<>();
        if (!PREDEFINED.contains(network.name())) {
            Stream.concat(Stream.of(member.definition().id().name()), network.aliases().stream())
                    .distinct()
                    .forEach(alias -> options.add(aliasOption + alias));
        }
        if (!network.address().isEmpty()) {
            options.add("--ip=" + network.address());
        }
        return options;
    }
}
