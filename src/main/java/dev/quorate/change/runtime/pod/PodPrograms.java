package dev.quorate.change.runtime.pod;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The programs in the image of a static pod. */
record PodPrograms(Node node) implements MemberPrograms {

    /** An image whose tag has no version counts as the wanted one while its pod is down. */
    @Override
    public Optional<EtcdVersion> version() throws InterruptedException {
        Optional<MemberManifest> manifest = MemberManifest.on(node.host());
        return manifest.isEmpty()
                ? Optional.empty()
                : manifest.get().version(node.host()).or(() -> Optional.of(node.version()));
    }

    @Override
    public StepState judge(EtcdVersion version) {
        if (version.equals(node.version())) {
            return StepState.done("etcd " + version + " in the image");
        }
        return StepState.leaving(
                "",
                List.of(("the image contains etcd %s, not %s. Use 'kubeadm upgrade' to change the version, or run"
                                + " 'cluster adopt NAME --hosts NODE --force' to update the cluster file")
                        .formatted(version, node.version())));
    }

    /** A cluster must be repaired in the middle of kubeadm's upgrade, too. */
    @Override
    public boolean mayDiffer() {
        return true;
    }

    @Override
    public Path directory() throws InterruptedException {
        Path directory = node.program().etcd().resolveSibling("");
        return new StaticPods(node.host())
                .root(node.service())
                .map(root -> Path.of(root.toString(), directory.toString()))
                .orElse(directory);
    }

    @Override
    public Path provide(String program, Path free) throws InterruptedException {
        String image = MemberManifest.of(node).content().image();
        CommandResult copy = new StaticPods(node.host())
                .extract(node.service(), image, node.program().etcd().resolveSibling(program), free.resolve(program));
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
