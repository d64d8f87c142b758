package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.container.MemberContainer;
import java.nio.file.Path;
import java.util.Optional;

/** The programs of the etcd that a member runs. They are installed on its host, or in the image of its pod or container. */
public record MemberPrograms(Node node) {
    /** Empty if there is no etcd that runs. An image whose tag tells none counts as the wanted one while its pod is down. */
    public Optional<EtcdVersion> version() throws InterruptedException {
        if (node.isContainer()) {
            Optional<MemberContainer> container =
                    MemberContainer.on(node.host(), node.container().orElseThrow());
            return container.isEmpty() ? Optional.empty() : container.get().version();
        }
        if (!node.isPod()) {
            return EtcdProgram.versionAt(node.host(), node.program().etcd());
        }
        Optional<MemberManifest> manifest = MemberManifest.on(node.host());
        return manifest.isEmpty()
                ? Optional.empty()
                : manifest.get()
                        .version(node.host())
                        .or(() -> Optional.of(node.program().version()));
    }

    /** The directory on the host that has them while the member runs. */
    public Path directory() throws InterruptedException {
        Path directory = node.program().etcd().resolveSibling("");
        if (node.isContainer()) {
            return new Containers(node.host())
                    .programs(node.container().orElseThrow())
                    .orElse(directory);
        }
        Optional<Path> root = node.isPod() ? new StaticPods(node.host()).root(node.service()) : Optional.empty();
        return root.map(found -> Path.of(found.toString(), directory.toString()))
                .orElse(directory);
    }

    /**
     * The directory on the host that has {@code program}, also while the member is down.
     *
     * @param free a directory on the host that it may be copied to
     * @throws OperatorException if it cannot be copied out of the image
     */
    public Path provide(String program, Path free) throws InterruptedException {
        Path installed = node.program().etcd().resolveSibling(program);
        if (node.isContainer()) {
            ContainerName id = node.container().orElseThrow();
            String image = MemberContainer.require(node.host(), id).definition().imageId();
            new Containers(node.host()).extract(id, image, program, free.resolve(program));
            return free;
        }
        if (!node.isPod()) {
            return installed.resolveSibling("");
        }
        String image = MemberManifest.of(node).content().image();
        CommandResult copy =
                new StaticPods(node.host()).extract(node.service(), image, installed, free.resolve(program));
        if (!copy.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot copy %s out of %s on %s: %s"
                            .formatted(
                                    program,
                                    image,
                                    node.host().name(),
                                    copy.errorText().strip()),
                    "check that the node has ctr or podman, and that it has the image ('crictl pull " + image + "')");
        }
        return free;
    }
}
