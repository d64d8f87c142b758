package dev.quorate.cluster.definition;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.source.PodManifest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** The manifest of a member that is a static pod, as found on its host, in the kubelet's directory or moved away. */
public record MemberManifest(StaticPods.ManifestFiles files, PodManifest content, FileAccess access) {
    private static final String POD = ServiceSpec.STATIC_PODS.unit();

    /** Empty if the host has none. */
    public static Optional<MemberManifest> on(Host host) throws InterruptedException {
        Optional<StaticPods.ManifestFiles> files = new StaticPods(host).files(POD);
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path path = files.get().current();
        return host.files()
                .present(path)
                .map(file -> new MemberManifest(
                        files.get(),
                        new PodManifest(path + " on " + host.name(), file.text()),
                        new FileAccess(
                                file.facts().mode(), Optional.of(file.facts().owner()))));
    }

    /** @throws OperatorException if the host of {@code node} has none */
    public static MemberManifest of(Node node) throws InterruptedException {
        return on(node.host()).orElseThrow(() -> missing().failure());
    }

    /** The text that the pod gets at its next start. */
    public String next(Host host) throws InterruptedException {
        return host.files().presentText(files.next()).orElse(content.text());
    }

    /** Makes {@code text} the one that the pod gets at its next start. */
    public void stage(Host host, String text) throws InterruptedException {
        if (text.equals(content.text())) {
            host.files().delete(files.next());
        } else {
            new AdoptedFile(host, files.current()).writeAs(files.next(), text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Replaces the manifest of a stopped pod at once. A copy that the operator has moved elsewhere is not changed. */
    public void replaceWhileStopped(Host host, String text) throws InterruptedException {
        new AdoptedFile(host, files.current())
                .writeAs(StaticPods.stoppedManifest(POD), text.getBytes(StandardCharsets.UTF_8));
    }

    /** The refusal of a host without a manifest. */
    public static StepState.Blocked missing() {
        return new StepState.Blocked(
                ServiceSpec.STATIC_PODS.file()
                        + " does not exist, and there is no copy of it in /etc/kubernetes, /root, /home or /tmp",
                "restore the manifest; if it is lost but the member's data still exists, run 'kubeadm init"
                        + " phase etcd local' on that node with the cluster's --config; to add a new or empty node,"
                        + " use 'kubeadm join --control-plane'");
    }

    /** The version of its etcd: from the tag of the image, else from the running pod. */
    public Optional<EtcdVersion> version(Host host) throws InterruptedException {
        if (content.version().isPresent()) {
            return content.version();
        }
        Optional<Path> root = new StaticPods(host).root(POD);
        return root.isEmpty()
                ? Optional.empty()
                : EtcdProgram.versionAt(
                        host,
                        Path.of(
                                root.get().toString(),
                                EtcdSpec.DEFAULT.program().toString()));
    }
}
