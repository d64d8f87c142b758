package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("hosts")
@Timeout(900)
class StaticPodsE2E {
    @Test
    void theFirstNodeIsAdoptedWithItsPeersAndRepairedAfterItHasLostItsData(@TempDir Path home) throws Exception {
        try (AdoptedNodes cluster = new AdoptedNodes(home)) {
            cluster.console().assertNoDrift();
            cluster.nodes().kubectl("create namespace shop");
            cluster.console().checkRuntime(node -> {
                MemberManifest manifest = MemberManifest.of(node);
                manifest.replaceWhileStopped(node.host(), manifest.content().text());
                assertThat(cluster.nodes().shell("etcd3", "cat /etc/kubernetes/etcd.yaml.before-quorate-*"))
                        .isEqualToIgnoringWhitespace(manifest.content().text());
            });
            String second = cluster.manifest("etcd2");

            // With a log this short, a leader that starts empty may catch up by itself.
            cluster.console().run("move-leader etcd2");
            cluster.loseData("etcd1");
            awaitEndOfStart(cluster.nodes(), "etcd1");

            assertThat(cluster.followRecover()).contains("etcd1");
            cluster.assertRepaired("shop");
            assertThat(cluster.manifest("etcd1")).contains("--initial-cluster-state=existing", "etcd2=", "etcd3=");
            assertThat(cluster.manifest("etcd2")).isEqualTo(second);

            new OwnerChains(cluster, "chains").assertKeptAfterRestore();
        }
    }

    /** Until etcd serves or crashes, nothing shows why the member does not take part. */
    private static void awaitEndOfStart(KubernetesNodes nodes, String node) {
        String search = "find /var/log/pods/*etcd* -name '*.log' -newer /run/lost"
                + " -exec grep -lE 'ready to serve client requests|panic|fatal' {} +";
        KubernetesNodes.await("the end of the empty start on " + node)
                .until(() -> !nodes.shell(node, search).isBlank());
    }
}
