package dev.quorate.testing.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.files.TextDifference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** kubeadm's nodes with an API server on the first, adopted as {@code prod} from that node. */
public final class AdoptedNodes implements AutoCloseable {
    public static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    /** Everything of kubeadm's on a node, with owners and modes, but without the two flags that a member needs to join. */
    private static final String OF_KUBEADM =
            "cd /etc/kubernetes; stat -c '%n %U %a' manifests/* pki/etcd pki/etcd/* /var/lib/etcd; ls -A -I '*.before-quorate-*' .; ls -A manifests;"
                    + " sha256sum pki/etcd/* manifests/kube-* 2>/dev/null || true; grep -v -E -e '--initial-cluster(-state)?=' manifests/etcd.yaml";

    private final KubernetesNodes nodes;
    private final HostedCluster console;
    private final String atFirst;

    public AdoptedNodes(Path home) throws IOException {
        this(home, 1);
    }

    /** With API servers on the first {@code apiServers} nodes. */
    public AdoptedNodes(Path home, int apiServers) throws IOException {
        nodes = KubernetesNodes.fresh(apiServers);
        console = new HostedCluster(home, nodes.hosts(), KubernetesNodes.NAMES.size());
        console.allowSsh();
        atFirst = ofKubeadm();
        console.run("cluster adopt prod --hosts " + console.address(1));
    }

    public KubernetesNodes nodes() {
        return nodes;
    }

    public HostedCluster console() {
        return console;
    }

    public String manifest(String node) {
        return nodes.shell(node, "cat " + MANIFEST);
    }

    private String ofKubeadm() {
        return KubernetesNodes.NAMES.stream()
                .map(node -> nodes.shell(node, OF_KUBEADM))
                .collect(Collectors.joining());
    }

    /** The members crash and lose their data. Returns when the kubelet has started each of them again. */
    public void loseData(String... names) {
        Stream.of(names).forEach(node -> nodes.shell(node, "kill -STOP $(pidof etcd); rm -r /var/lib/etcd/member"));
        Stream.of(names).forEach(node -> nodes.shell(node, "touch /run/lost; kill -KILL $(pidof etcd)"));
        Stream.of(names)
                .forEach(node -> KubernetesNodes.await("an empty start on " + node)
                        .until(() -> !nodes.shell(
                                        node, "find /var/log/pods/*etcd* -name '*.log' -size +0 -newer /run/lost")
                                .isBlank()));
    }

    /** What {@code recover} says of a cluster that is not healthy. */
    public String diagnosis(String... more) {
        String diagnosis = console.console()
                .withLeadingOptions(List.of("recover"))
                .fails(more)
                .output();
        System.out.println(diagnosis);
        return diagnosis;
    }

    /** Runs the one command that {@code recover} recommends, and returns it. */
    public String followRecover() {
        String diagnosis = diagnosis();
        List<String> steps = diagnosis
                .lines()
                .filter(line -> line.startsWith("do: ") || line.startsWith("then: "))
                .toList();
        assertThat(steps).as(diagnosis).hasSize(1);
        String command = steps.getFirst().substring("do: ".length());
        Program.Result repair = console.run(command + " --yes");
        System.out.println(String.join("\n", repair.error()));
        return command;
    }

    /** Checks with kubectl that Kubernetes has the namespace {@code kept} and takes writes, and that kubeadm's files are as they were. */
    public void assertRepaired(String kept) {
        nodes.awaitApiServers();
        assertThat(nodes.kubectl("get namespace " + kept + " -o name")).contains(kept);
        nodes.kubectl("label namespace " + kept + " repaired=yes");
        KubernetesNodes.await("all members")
                .untilAsserted(() -> assertThat(console.run("recover").output()).contains("prod: healthy"));
        assertThat(TextDifference.of(atFirst, ofKubeadm())).isEmpty();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
