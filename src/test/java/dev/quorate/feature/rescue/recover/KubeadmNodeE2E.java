package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.hosts.KubernetesNodes;
import dev.quorate.testing.hosts.SingleKubeadmNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Root works on the only control-plane node, which has no SSH key, and neither {@code pgrep} nor {@code ps}. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmNodeE2E {
    private static final String NODE = SingleKubeadmNode.NAME;

    private static final String EXPIRE_KUBELET = """
        cd /etc/kubernetes
        pem=/var/lib/kubelet/pki/kubelet-client-current.pem
        openssl req -new -newkey rsa:2048 -nodes -keyout /tmp/key -subj /O=system:nodes/CN=system:node:etcd1 -out /tmp/request
        faketime -f -400d openssl x509 -req -in /tmp/request -CA pki/ca.crt -CAkey pki/ca.key -days 365 -out /tmp/certificate
        rm -f $pem
        cat /tmp/certificate /tmp/key >$pem
        sed -i -E "s,(client-certificate|client-key)-data:.*,\\1: $pem," kubelet.conf
        """;

    @AutoClose
    private static KubernetesNodes nodes;

    @BeforeAll
    static void leaveOneNode() {
        nodes = SingleKubeadmNode.fresh();
        shell("rm /usr/bin/pgrep /usr/bin/ps");
    }

    private static String shell(String line) {
        return nodes.shell(NODE, line);
    }

    /** The output of a command that must fail. */
    private static String refused(String line) {
        return shell("! quorate " + line);
    }

    /** What follows {@code prefix} on the first line that begins with it. */
    private static String advice(String diagnosis, String prefix) {
        assertThat(diagnosis).contains("\n" + prefix);
        return diagnosis
                .lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    @Test
    @Order(1)
    void twoCommandsScheduleBackups() {
        nodes.kubectl("create namespace saved");

        shell("quorate cluster adopt one --hosts " + nodes.hosts().address(NODE));
        shell("quorate snapshot schedule --yes");

        assertThat(shell("ls /var/backups/etcd/one; systemctl list-timers"))
                .contains(".db", "quorate-snapshot-etcd.timer");
        assertThat(shell("ls -A ~/.ssh").lines()).containsExactly("authorized_keys");
    }

    @Test
    @Order(2)
    void aPortThatLeadsToAnotherServerIsNotThisMachine() {
        shell("cd /etc/ssh; mkdir other; mv ssh_host_*.pub other");
        String withOtherKey = refused("host exec --hosts 127.0.0.1 hostname");
        shell("cd /etc/ssh; mv other/* .");
        String withOwnKey = shell("quorate host exec --hosts 127.0.0.1 hostname");
        shell("systemctl stop ssh");

        assertThat(withOtherKey).contains("host key");
        assertThat(withOwnKey).contains(NODE);
        assertThat(refused("host exec --hosts 127.0.0.1 hostname")).contains("connection refused");
    }

    /** Without {@code ctr}, as under CRI-O, etcd cannot be taken from the image. */
    @Test
    @Order(3)
    void twoCommandsRepairADamagedDatabaseWithoutSshdOrCtr() {
        nodes.kubectl("create namespace later");
        shell("rm /usr/bin/ctr; kill -STOP $(pidof etcd)");
        shell(
                "dd if=/dev/urandom of=/var/lib/etcd/member/snap/db bs=4096 seek=2 count=300 conv=notrunc; kill -KILL $(pidof etcd)");

        String diagnosis = refused("recover");
        shell("quorate " + advice(diagnosis, "do: ") + " --yes");

        assertThat(advice(diagnosis, "or: ")).startsWith("recover restore /var/backups/etcd/one/one-etcd1-");
        assertThat(nodes.kubectl("get namespaces -o name")).contains("saved", "later");
    }

    @Test
    @Order(4)
    void twoCommandsRestoreTheScheduledSnapshotAndDoNotRestartAnExpiredKubelet() {
        nodes.connectKubelet(NODE);
        KubernetesNodes.await("the node").until(() -> nodes.kubectl("get nodes").contains(NODE));
        shell(EXPIRE_KUBELET);
        String kubelet = nodes.pid(NODE, "kubelet");
        KubernetesNodes.await("a kubelet that has run for a while")
                .until(() -> refused("recover").contains("will not survive"));
        // The previous repair has saved a newer snapshot than the scheduled one.
        shell("rm -r ~/.quorate/clusters/one/snapshots");
        // The kubelet must notice that the manifest is gone. Otherwise it starts etcd again, without data.
        shell("mv /etc/kubernetes/manifests/etcd.yaml /root");
        KubernetesNodes.await("the end of etcd")
                .until(() -> shell("pidof etcd || true").isBlank());
        shell("rm -r /var/lib/etcd/member/wal; : >/var/lib/etcd/member/snap/db");

        String diagnosis = refused("recover");
        shell("quorate " + advice(diagnosis, "do: ") + " --yes");

        assertThat(diagnosis).contains("the kubelet will not survive a restart");
        assertThat(nodes.kubectl("get namespaces -o name")).contains("saved").doesNotContain("later");
        assertThat(nodes.pid(NODE, "kubelet")).isEqualTo(kubelet);
    }

    @Test
    @Order(5)
    void theAdviceForAKubeletThatCannotStartWorks() {
        shell("systemctl restart kubelet; kill -KILL $(pidof etcd kube-apiserver)");

        String diagnosis = refused("recover");
        assertThat(diagnosis).contains("kubelet-client-current.pem expired on", "the kubelet cannot start");
        assertThat(refused("cluster up --yes")).contains("the kubelet cannot start");
        shell(diagnosis.replaceAll("(?s).*as root on that node, run '([^']*)'.*", "$1"));

        nodes.awaitApiServers();
        assertThat(shell("quorate recover")).contains("one: healthy");
        KubernetesNodes.await("the kubelet's login")
                .until(() -> nodes.kubectl("get nodes").contains(NODE));
    }

    /** After a restore, the log alone is of no use. */
    @Test
    @Order(6)
    void replaysTheLogOntoTheScheduledSnapshot() {
        shell("systemctl start quorate-snapshot-etcd.service");
        nodes.kubectl("create namespace newest");
        shell("kill -STOP $(pidof etcd); shred /var/lib/etcd/member/snap/db; kill -KILL $(pidof etcd)");

        String diagnosis = refused("recover");
        String repair = shell("quorate " + advice(diagnosis, "do: ") + " --yes");

        assertThat(diagnosis).contains("on top of the snapshot one-etcd1-", "which regains");
        assertThat(repair).contains("the log regained revisions");
        assertThat(nodes.kubectl("get namespaces -o name")).contains("saved", "newest");
    }
}
