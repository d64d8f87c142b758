package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One disaster after another on the same nodes. Those that need the first node's manifest as kubeadm wrote it come first. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaticPodRepairsE2E {
    private static final String STOPPED = "/etc/kubernetes/etcd.yaml.stopped";

    @TempDir
    private static Path homes;

    private static Path home;

    private static AdoptedNodes cluster;
    private static KubernetesNodes nodes;
    private static HostedCluster console;
    private String kept;

    /** A test that fails leaves its disaster behind. */
    @RegisterExtension
    private static final AfterTestExecutionCallback AFTER_FAILURE =
            test -> test.getExecutionException().ifPresent(_ -> cluster = null);

    @AfterAll
    static void powerOff() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @BeforeEach
    void prepare(TestInfo test) throws IOException {
        if (cluster == null) {
            home = Files.createTempDirectory(homes, "operator");
            cluster = new AdoptedNodes(home);
            nodes = cluster.nodes();
            console = cluster.console();
        }
        kept = "kept-" + Integer.toHexString(test.getDisplayName().hashCode());
        nodes.kubectl("create namespace " + kept);
    }

    @Test
    @Order(1)
    void allDataIsLostAndASnapshotIsLeft() {
        String first = cluster.manifest("etcd1");
        console.run("snapshot save");
        cluster.loseData("etcd1", "etcd2", "etcd3");

        assertThat(cluster.followRecover()).startsWith("recover restore");

        cluster.assertRepaired(kept);
        assertThat(cluster.manifest("etcd1")).isEqualTo(first);
        assertThat(nodes.shell("etcd1", "kubeadm certs check-expiration --config ~/kubeadm.yaml"))
                .contains("etcd-server");
    }

    @Test
    @Order(2)
    void theQuorumIsLostAndTheFirstNodeServesEmpty() {

        cluster.loseData("etcd1", "etcd2");

        assertThat(cluster.followRecover()).startsWith("recover force-new-cluster");

        cluster.assertRepaired(kept);
    }

    @Test
    @Order(3)
    void doctorWarnsOfTheFirstManifestAndItsFixAddsOneFlag() {
        String first = cluster.manifest("etcd1");
        String others = nodes.pid("etcd2", "etcd");
        assertThat(doctor()).anyMatch(line -> line.contains("etcd1") && line.contains("cluster guard"));

        console.run("cluster guard --yes");

        assertThat(doctor()).noneMatch(line -> line.contains("cluster guard"));
        assertThat(cluster.manifest("etcd1")).contains("state=existing");
        assertThat(cluster.manifest("etcd1").replace("    - --initial-cluster-state=existing\n", ""))
                .isEqualTo(first);
        assertThat(nodes.pid("etcd2", "etcd")).isEqualTo(others);
        cluster.assertRepaired(kept);
    }

    private static List<String> doctor() {
        return console.console().run("doctor").output().lines().toList();
    }

    @Test
    void oneMemberHasLostItsData() {
        cluster.loseData("etcd2");

        assertThat(cluster.followRecover()).contains("etcd2");

        cluster.assertRepaired(kept);
    }

    /** The release of the test nodes is refused for that, so the survivor's image gets the tag of the next one. */
    @Test
    @Order(4)
    void theQuorumIsLostAndOneMemberGoesOnInPlace() {
        cluster.loseData("etcd1", "etcd2");
        assertThat(console.refused("recover force-new-cluster --in-place etcd3 --yes"))
                .contains("run the command without --in-place");
        nodes.shell("etcd3", "ctr -n k8s.io images tag localhost/etcd:3.6.16-0 localhost/etcd:3.6.17-0");
        retag("3.6.16", "3.6.17");

        console.run("recover force-new-cluster --in-place etcd3 --yes");

        retag("3.6.17", "3.6.16");
        cluster.assertRepaired(kept);
    }

    private static void retag(String from, String to) {
        String before = nodes.pid("etcd3", "etcd");
        nodes.shell(
                "etcd3",
                "sed 's/:%s-0/:%s-0/' %s >retagged; chmod 600 retagged; mv retagged %3$s"
                        .formatted(from, to, AdoptedNodes.MANIFEST));
        KubernetesNodes.await("the new pod").until(() -> !List.of("", before).contains(nodes.pid("etcd3", "etcd")));
    }

    @Test
    void theDatabaseIsFull() {
        console.run("drill start no-space prod --yes");
        assertThat(nodes.shell("etcd1", "kubectl create namespace refused 2>&1 || true"))
                .contains("space exceeded");

        assertThat(cluster.followRecover()).isEqualTo("space recover");

        nodes.kubectl("create namespace accepted");
        console.run("drill end --yes");
        cluster.assertRepaired(kept);
    }

    @Test
    void theConsoleIsKilledWhileAManifestIsMovedAway() throws Exception {
        Process replacing = new BuiltProgram(home)
                .start(home.resolve("out"), home.resolve("error"), "member", "replace", "etcd3", "--yes");
        try {
            new LoggedProcess(replacing, home.resolve("error"))
                    .await("manifest has been moved")
                    .atMost(Duration.ofMinutes(4))
                    .until(() -> Files.exists(nodes.file("etcd3", STOPPED)));
        } finally {
            replacing.destroyForcibly().waitFor();
        }

        assertThat(cluster.diagnosis()).contains("etcd3: its manifest has been moved to " + STOPPED);
        cluster.followRecover();

        cluster.assertRepaired(kept);
    }

    @Test
    void manifestsThatWereMovedAwayByHandAreFoundWithoutAFileOrAQuorum() {
        for (String node : List.of("etcd2", "etcd3")) {
            nodes.shell(node, "mv " + AdoptedNodes.MANIFEST + " /tmp/");
            KubernetesNodes.await("the end of the pod")
                    .until(() -> nodes.pid(node, "etcd").isEmpty());
        }

        assertThat(cluster.diagnosis("--hosts", console.address(2), "--unit", "kubelet"))
                .contains("etcd1", "etcd3: its manifest has been moved to /tmp/etcd.yaml");
        assertThat(cluster.followRecover()).isEqualTo("cluster up --start-only");

        cluster.assertRepaired(kept);
    }

    @Test
    void aChangedOptionReachesOneMemberAtATime() throws Exception {
        Path pki = console.directory();
        EtcdSettings client =
                console.client(pki.resolve("member-ca.crt"), pki.resolve("member.crt"), pki.resolve("member.key"));
        console.edit("snapshot-count: 10000", "snapshot-count: 9000");

        console.underLoad("cluster up", client, 1, () -> console.run("cluster up --yes"));

        assertThat(KubernetesNodes.NAMES)
                .allMatch(node ->
                        nodes.shell(node, "cat /proc/$(pidof etcd)/cmdline").contains("--snapshot-count=9000"));
        console.edit("snapshot-count: 9000", "snapshot-count: 10000");
        console.run("cluster up --yes");
        cluster.assertRepaired(kept);
    }

    @Test
    void restartsSchedulesAndLogsNeedNoProgramOnTheNode() {
        String before = nodes.pid("etcd2", "etcd");

        console.run("cluster restart --member etcd2 --soak 0s --yes");
        console.run("snapshot schedule --yes");

        assertThat(nodes.pid("etcd2", "etcd")).isNotEmpty().isNotEqualTo(before);
        assertThat(nodes.shell("etcd2", "ls /var/backups/etcd/prod; command -v etcd etcdctl etcdutl || true"))
                .contains(".db")
                .doesNotContain("bin/");
        assertThat(console.run("host logs --hosts etcd2 --since 5m").output())
                .contains("ready to serve client requests");
    }

    @Test
    void aCopyInTheManifestsDirectoryIsRefusedBeforeAMemberLeaves() {
        nodes.shell("etcd3", "cp -p %1$s %1$s.bak".formatted(AdoptedNodes.MANIFEST));
        try {
            assertThat(console.refused("member replace etcd3 --yes")).contains("etcd.yaml.bak defines the same pod");
            assertThat(console.run("member list").output()).contains("etcd3");
        } finally {
            nodes.shell("etcd3", "rm " + AdoptedNodes.MANIFEST + ".bak; systemctl restart kubelet");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cluster upgrade 3.7, kubeadm upgrade apply",
        "cluster grow etcd4=127.0.0.9, kubeadm join --control-plane",
        "cluster shrink etcd3, kubeadm reset",
        "cluster down prod, kubeadm reset",
        "member replace etcd3 --host 127.0.0.9, kubeadm join --control-plane",
        "drill start ca-rotated prod, files that kubeadm manages"
    })
    void whatIsKubeadmsJobIsRefusedWithItsLine(String line, String way) {
        assertThat(console.refused(line + " --yes")).contains(way);
    }
}
