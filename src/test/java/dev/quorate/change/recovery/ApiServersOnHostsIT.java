package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real API server as a static pod, whose etcd was built by {@code cluster up} and runs under systemd on the same nodes. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
class ApiServersOnHostsIT {
    private static final List<String> PROGRAMS = List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    @TempDir
    private static Path home;

    private static KubernetesNodes nodes;
    private static HostedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        nodes = KubernetesNodes.fresh(1);
        for (String node : KubernetesNodes.NAMES) {
            nodes.shell(node, "cd /etc/kubernetes; rm -r manifests/etcd.yaml pki/etcd; cp super-admin.conf admin.conf");
            KubernetesNodes.await("etcd has ended")
                    .until(() ->
                            nodes.shell(node, "pkill -9 -x etcd || echo gone").contains("gone"));
            nodes.shell(node, "rm -rf /var/lib/etcd /var/log/pods/kube-system_etcd*");
        }
        cluster = new HostedCluster(home, nodes.hosts(), 3);
        cluster.up(HostedCluster.etcd(EtcdBinaries.V3_6).replace("[etcd]", "[etcd, etcdutl]"));
        cluster.run("pki export apiserver-etcd-client --format kubeadm --context prod --to " + home.resolve("export"));
        copyExportAndRestart();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static void copyExportAndRestart() {
        Shell.run(
                home,
                List.of(
                        "cp",
                        "-rT",
                        "export",
                        nodes.file("etcd1", "/etc/kubernetes/pki").toString()));
        cluster.run("kube restart prod --yes");
    }

    @Test
    void aRestoreRestartsThePodsAndEndsWhenTheApiServerIsReady() {
        nodes.kubectl("create configmap before");
        cluster.run("put /registry/masterleases/192.0.2.7 x --context prod");
        cluster.run("snapshot save " + home.resolve("a.db") + " --context prod");
        cluster.run("del /registry/masterleases/192.0.2.7 --context prod");
        nodes.kubectl("create configmap after");
        List<String> before = processes();
        String manifests = manifests();
        String line = "recover restore " + home.resolve("a.db") + " prod";

        assertThat(cluster.run(line + " --dry-run").output())
                .contains("Stop the Kubernetes API server on etcd1", "API server at 192.0.2.7 yourself");
        assertThat(cluster.refused(line)).contains("API server on etcd1 is stopped during the recovery");
        assertThat(processes()).isEqualTo(before);
        List<String> notes = cluster.run(line + " --yes").error();

        assertThat(nodes.kubectl("get configmaps -o name")).contains("before").doesNotContain("after");
        assertThat(processes()).doesNotContain("").doesNotContainAnyElementsOf(before);
        assertThat(manifests()).isEqualTo(manifests);
        assertThat(notes).anyMatch(note -> note.startsWith("restart the API server at 192.0.2.7"));
    }

    @Test
    void aRotationOfTheCaWaitsForTheApiServer() {
        String line = "pki rotate-ca prod --yes --soak 0s";
        for (int step = 1; step <= 2; step++) {
            assertThat(cluster.refused(line)).contains("stopped after step " + step + " of 3", "kube restart prod");
            assertThat(cluster.refused(line))
                    .contains(cluster.address(1) + " has not been restarted since step " + step);
            nodes.kubectl("create configmap step" + step);
            copyExportAndRestart();
        }

        assertThat(cluster.run(line).text())
                .contains("step 2 of 3 is already done")
                .doesNotContain("--etcd-cafile", "needs no restart");

        nodes.awaitApiServers();
        nodes.kubectl("create configmap rotated");
        assertThat(cluster.directory().resolve("pki/next")).doesNotExist();
    }

    private static List<String> processes() {
        return PROGRAMS.stream().map(program -> nodes.pid("etcd1", program)).toList();
    }

    private static String manifests() {
        return nodes.shell("etcd1", "cd /etc/kubernetes; ls -A; stat -c '%n %a %U' manifests/*; sha256sum manifests/*");
    }
}
