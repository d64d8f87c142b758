package dev.quorate.change.stages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** systemd starts members that have no data, and members that a recovery has left out. The hosts are behind a bastion. */
@Tag("hosts")
@Timeout(600)
class EmptyStartE2E {
    private static final String AS_EARLIER_RELEASES =
            "cd /etc/systemd/system && rm -r etcd.service.d /var/lib/quorate-* && cp -p /etc/etcd/etcd.conf.yml /tmp/c"
                    + " && sed -i s/existing/new/ /etc/etcd/etcd.conf.yml && touch -r /tmp/c /etc/etcd/etcd.conf.yml && systemctl daemon-reload";

    @TempDir
    private Path home;

    @Test
    void neitherFormsACluster() throws Exception {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, 3)) {
            cluster.hideBehindBastion();
            cluster.up(HostedCluster.etcd(EtcdBinaries.V3_5));
            cluster.run("put kept 1");
            guardsAClusterOfAnEarlierReleaseWithoutARestart(cluster);

            on(cluster, "etcd2", "systemctl stop etcd && rm -r /var/lib/etcd/member; ! systemctl start etcd");
            assertThat(on(cluster, "etcd2", "journalctl -u etcd -o cat -n 20"))
                    .contains(
                            "not started: there is no write-ahead log in /var/lib/etcd/member/wal",
                            "delete /etc/systemd/system/etcd.service.d/quorate-data.conf");
            assertThat(on(cluster, "etcd2", "ls -A /var/lib/etcd")).isBlank();
            cluster.run("member replace etcd2 --yes");
            assertThat(cluster.run("cluster drift").output()).doesNotContain("would also");

            letsAMemberJoinByHand(cluster);
            fencesTheHostsThatARecoveryLeavesOut(cluster);

            cluster.run("cluster down --yes");
            assertThat(on(cluster, "etcd1", "ls /etc/systemd/system /var/lib").lines())
                    .filteredOn(name -> name.contains("etcd.service") || name.contains("quorate"))
                    .containsExactly("quorate-etcd.service.removed");
        }
    }

    private static void guardsAClusterOfAnEarlierReleaseWithoutARestart(HostedCluster cluster) {
        String process = on(cluster, "etcd2", AS_EARLIER_RELEASES + " && pgrep -x etcd");
        String closed = " INPUT ! -i lo -p tcp --dport 2379 -j REJECT";
        on(cluster, "etcd3", "iptables -I" + closed);
        assertThat(cluster.console().run("doctor", "--period", "1ms").output())
                .contains("can start without its data", "cluster guard")
                .as("the tunnel hides no closed port")
                .contains(cluster.address(3) + ":2379 cannot be reached");
        on(cluster, "etcd3", "iptables -D" + closed);

        cluster.run("cluster guard --yes");

        assertThat(cluster.run("cluster drift").output()).doesNotContain("would also");
        assertThat(on(cluster, "etcd2", "pgrep -x etcd")).isEqualTo(process);
        assertThat(on(cluster, "etcd2", "cat /etc/etcd/etcd.conf.yml")).contains("initial-cluster-state: existing");
    }

    private static void letsAMemberJoinByHand(HostedCluster cluster) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> cluster.run("member remove etcd3 --yes"));
        on(cluster, "etcd3", "systemctl stop etcd && rm -r /var/lib/etcd/member");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        cluster.run("member add etcd3 --yes --peer-urls https://" + cluster.address(3) + ":2380"));

        assertThat(on(cluster, "etcd3", "systemctl start etcd && systemctl is-active etcd"))
                .startsWith("active");
    }

    private static void fencesTheHostsThatARecoveryLeavesOut(HostedCluster cluster) {
        cluster.hostNames().forEach(host -> on(cluster, host, "systemctl kill -s KILL etcd; systemctl stop etcd"));

        cluster.run("recover force-new-cluster --without etcd2 --without etcd3 --yes");

        assertThat(on(cluster, "etcd3", "systemctl is-enabled etcd; ls /var/lib/etcd"))
                .contains("disabled", "member");
        assertThat(cluster.run("get kept").output()).contains("kept");
    }

    private static String on(HostedCluster cluster, String host, String script) {
        return cluster.hosts().run(host, "sh", "-c", script);
    }
}
