package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KubeadmJoin;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Failures of a control plane with three API servers, each of which uses only the member on its own node. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmFailuresE2E {
    /** A member without any data could copy the short log of the leader, and so restore the quorum by itself. */
    private static final String DAMAGE = """
        cd /var/lib/etcd/member
        for file in snap/db wal/*.wal; do dd if=/dev/urandom of=$file bs=4096 count=300 conv=notrunc; done
        kill -KILL $(pidof etcd)
        """;

    @TempDir
    private static Path home;

    @AutoClose
    private static AdoptedNodes cluster;

    private static KubernetesNodes nodes;
    private static HostedCluster console;

    @BeforeAll
    static void adopt() throws IOException {
        cluster = new AdoptedNodes(home, 3);
        nodes = cluster.nodes();
        console = cluster.console();
    }

    @AfterAll
    static void powerOffTheNewNode() {
        if (Files.exists(nodes.hosts().disk("etcd4"))) {
            nodes.hosts().powerOff("etcd4");
        }
    }

    /** Afterwards, all have NAME-saved, only etcd2 has NAME-separate, and only the others have NAME-majority. */
    private static Path restoreByHand(String name) throws IOException {
        Path snapshot = home.resolve(name + ".db");
        nodes.kubectl("create namespace " + name + "-saved");
        console.run("snapshot save " + snapshot);
        Files.copy(snapshot, nodes.file("etcd2", "/opt/backup.db"), StandardCopyOption.REPLACE_EXISTING);
        String before = nodes.pid("etcd2", "etcd");
        nodes.shell("etcd2", """
            cd /proc/$(pidof etcd)/root
            cp usr/local/bin/etcdutl /opt
            cd /etc/kubernetes
            /opt/etcdutl snapshot restore /opt/backup.db --data-dir %1$s
            sed -i 's,path: /var/lib/etcd$,path: %1$s,' manifests/etcd.yaml
            """.formatted("/var/lib/etcd-" + name));
        KubernetesNodes.await("the new pod").until(() -> !List.of("", before).contains(nodes.pid("etcd2", "etcd")));
        createNamespace("etcd2", name + "-separate");
        createNamespace("etcd1", name + "-majority");
        return snapshot;
    }

    private static void createNamespace(String node, String name) {
        String line =
                "kubectl get namespace %1$s || kubectl --request-timeout=10s create namespace %1$s".formatted(name);
        KubernetesNodes.await("a write on " + node)
                .until(() -> nodes.shell(node, line).contains(name));
    }

    /** The namespaces that each API server has in its cache. */
    private static List<String> cachedNamespaces() {
        return nodes.apiServers().stream()
                .map(node -> nodes.kubectl(node, "get --raw /api/v1/namespaces?resourceVersion=0"))
                .toList();
    }

    private static List<String> apiServerProcesses() {
        return nodes.apiServers().stream()
                .map(node -> nodes.pid(node, "kube-apiserver"))
                .toList();
    }

    @Test
    @Order(1)
    void aNodeThatWasRestoredByHandGetsTheDataOfTheMajority() throws IOException {
        restoreByHand("first");

        assertThat(cluster.diagnosis())
                .contains("prod: split", "etcd2: the manifest uses /var/lib/etcd-first", "\nor: recover restore FILE");
        assertThat(cluster.followRecover()).isEqualTo("recover member etcd2");

        cluster.assertRepaired("first-majority");
        assertThat(cachedNamespaces())
                .allSatisfy(all -> assertThat(all).contains("first-majority").doesNotContain("first-separate"));
        assertThat(nodes.file("etcd2", "/var/lib/etcd-first/member/snap/db")).exists();
    }

    @Test
    @Order(2)
    void aRestoreThatWasBegunByHandIsCompletedOnAllNodes() throws IOException {
        Path snapshot = restoreByHand("second");

        assertThat(cluster.diagnosis()).contains("\nor: recover restore FILE");
        console.run("recover restore " + snapshot + " --yes");

        cluster.assertRepaired("second-saved");
        assertThat(cachedNamespaces())
                .allSatisfy(all ->
                        assertThat(all).contains("second-saved").doesNotContain("second-majority", "second-separate"));
    }

    @Test
    @Order(3)
    void allApiServersAreRestartedAfterALostQuorum() {
        nodes.enlargeDatabase();
        createNamespace("etcd3", "acknowledged");
        nodes.kubectl("get namespace acknowledged");
        List<String> before = apiServerProcesses();
        List<String> damaged = List.of("etcd2", "etcd3");
        damaged.forEach(node -> nodes.shell(node, "kill -STOP $(pidof etcd)"));
        damaged.forEach(node -> nodes.shell(node, DAMAGE));

        assertThat(cluster.followRecover()).startsWith("recover force-new-cluster");

        assertThat(apiServerProcesses()).doesNotContain("").doesNotContainAnyElementsOf(before);
        assertThat(cachedNamespaces()).allMatch(all -> all.contains("acknowledged"));
        cluster.assertRepaired("acknowledged");
    }

    @Test
    @Order(4)
    void aNodeThatIsGoneIsReplacedByKubeadmJoin() {
        KubeadmJoin join = KubeadmJoin.allowedBy(nodes);
        nodes.hosts().powerOff("etcd3");
        join.install("etcd4");
        assertThat(join.refused("etcd4")).contains("etcd cluster is not healthy");

        assertThat(cluster.diagnosis()).contains("member remove etcd3", "kubeadm join --control-plane");
        assertThat(cluster.diagnosis("--hosts", console.address(1))).contains("member remove etcd3");
        console.run("cluster adopt other --print --hosts " + console.address(1));
        console.run("member remove etcd3 --yes");
        assertThat(cluster.diagnosis()).contains("kubeadm join --control-plane").doesNotContain("member remove");
        join.run("etcd4");

        assertThat(cluster.diagnosis()).contains("do: cluster adopt prod").doesNotContain("kubeadm join");
        cluster.followRecover();
        assertJoined("etcd4");
        assertThat(console.run("recover").output()).doesNotContain("etcd3");
    }

    @Test
    @Order(5)
    void theStaleMemberOfAReinstalledNodeIsRemovedSoThatItCanJoin() {
        KubeadmJoin join = KubeadmJoin.allowedBy(nodes);
        join.install("etcd2");
        assertThat(join.refused("etcd2")).contains("etcd cluster is not healthy");

        assertThat(cluster.diagnosis()).contains("\ndo: member remove etcd2", "kubeadm join --control-plane");
        console.run("member remove etcd2 --yes");
        assertThat(cluster.diagnosis()).contains("kubeadm join --control-plane").doesNotContain("member remove");
        join.run("etcd2");

        assertJoined("etcd2");
    }

    private static void assertJoined(String node) {
        createNamespace(node, "through-" + node);
        assertThat(nodes.kubectl("get namespaces")).contains("through-" + node);
        assertThat(nodes.etcdctl("member list").lines())
                .hasSize(3)
                .allMatch(line -> line.contains(", started, ") && line.endsWith("false"));
        assertThat(console.run("recover").output()).contains("prod: healthy", node);
        console.assertNoDrift();
    }
}
