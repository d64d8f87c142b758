package dev.quorate.testing.hosts;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.List;

/** Sets up a Kubernetes cluster with one control-plane node, on which the program of this checkout is installed. */
public final class SingleKubeadmNode {

    public static final String NAME = "etcd1";

    /** Copies the program of this checkout, the JDK $2 and the etcd release $3 to the disk $1. Some links of a JDK lead nowhere. */
    private static final String INSTALL = """
        mkdir -p "$1/opt/quorate" "$1/opt/jdk" "$1/opt/cache/etcd"
        cp -r --parents scripts/quorate target/quorate/quorate.jar target/quorate/commands "$1/opt/quorate"
        cp -rL "$2/bin" "$2/conf" "$2/lib" "$1/opt/jdk" || true
        echo /opt/jdk >"$1/opt/quorate/target/quorate/java-home"
        printf '#!/bin/sh\\nQUORATE_CACHE=/opt/cache QUORATE_ETCD_RELEASES=none exec /opt/quorate/scripts/quorate "$@"' >"$1/usr/bin/quorate"
        chmod +x "$1/usr/bin/quorate"
        cp -r "$3" "$1/opt/cache/etcd"
        """;

    private SingleKubeadmNode() {}

    public static KubernetesNodes fresh() {
        KubernetesNodes nodes = KubernetesNodes.fresh(1);
        for (String other : List.of("etcd3", "etcd2")) {
            String id = nodes.etcdctl("member list").replaceAll("(?s).*?(\\w+), started, " + other + ".*", "$1");
            KubernetesNodes.await("the removal of " + other)
                    .until(() -> nodes.etcdctl("member remove " + id).contains("removed"));
            nodes.hosts().powerOff(other);
        }
        KubernetesNodes.await("a write, after the election of the last member")
                .until(() -> nodes.kubectl("annotate --overwrite namespace default members=1")
                        .contains("annotated"));
        String etcd = EtcdBinaries.etcd(EtcdBinaries.V3_6).getParent().toString();
        String disk = nodes.hosts().disk(NAME).toString();
        Shell.run(
                Path.of("").toAbsolutePath(),
                List.of("sh", "-ec", INSTALL, "sh", disk, System.getProperty("java.home"), etcd));
        return nodes;
    }
}
