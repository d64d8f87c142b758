package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members of one cluster on real hosts behind firewalls come, go and move while a client writes. Prints what the client saw of
 * each change.
 */
@Tag("hosts")
@Tag("long")
@Timeout(1200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MemberChangesE2E {
    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private static TestHosts hosts;

    @BeforeAll
    static void build() throws IOException {
        cluster = HostedCluster.onFreshHosts(home, 6);
        hosts = cluster.hosts();
        String operator = cluster.address(1).replaceAll("\\d+$", "1");
        cluster.hostNames()
                .forEach(host -> hosts.run(host, "sh", "-c", "ufw allow from " + operator + " && ufw --force enable"));
        cluster.up(HostedCluster.etcd(EtcdBinaries.V3_6) + """
                firewall: {kind: ufw}
                profile: {client: client}
                certificates: {mode: shared-names}
                configuration: {data-directory: /var/lib/etcd, options: {quota-backend-bytes: 16777216}}
                """);
    }

    @AfterAll
    static void removeFirewalls() {
        if (hosts != null) {
            hosts.reset(cluster.hostNames().toArray(String[]::new));
        }
    }

    @Test
    @Order(1)
    void growsToFiveAndShrinksToThree() throws Exception {
        change("cluster grow etcd4=%s etcd5=%s".formatted(cluster.address(4), cluster.address(5)), 5);
        change("cluster shrink etcd5", 4);
        change("cluster shrink etcd4", 3);

        assertThat(rules("etcd1")).contains(cluster.address(2)).doesNotContain(cluster.address(4), cluster.address(5));
    }

    @Test
    @Order(2)
    void migratesToThreeOtherHosts() throws Exception {
        change(
                "cluster migrate etcd1=%s etcd2=%s etcd3=%s"
                        .formatted(cluster.address(4), cluster.address(5), cluster.address(6)),
                3);

        assertThat(cluster.run("member list").output() + rules("etcd4"))
                .doesNotContain(cluster.address(1), cluster.address(2), cluster.address(3));
    }

    @Test
    @Order(3)
    void replacesAMemberWhoseDiskWasWiped() throws Exception {
        hosts.run("etcd5", "sh", "-c", "systemctl stop etcd; find /var/lib/etcd -mindepth 1 -delete");

        assertThat(cluster.refused("cluster shrink etcd1 --yes"))
                .contains("1 of 2 voting members would be healthy, and 2 are required");
        change("member replace etcd2", 3);
    }

    @Test
    @Order(4)
    void replacesAMemberWhoseHostIsDead() throws Exception {
        hosts.powerOff("etcd6");
        hosts.run("etcd3", "mkdir", "-p", "/var/lib/etcd/member/wal");
        String line = "member replace etcd3 --host " + cluster.address(3);

        assertThat(cluster.refused(line + " --yes")).contains("contains the data of another etcd");
        change(line + " --park", 3);
        hosts.reset("etcd6");
    }

    @Test
    @Order(5)
    void aMemberGetsAnotherNameAndAnotherOneAnotherAddress() throws Exception {
        String address = cluster.address(5).replaceAll("\\d+$", "105");
        // the new address becomes the one that connections come from
        hosts.run(
                "etcd5",
                "sh",
                "-c",
                "set -- $(ip -o route show scope link); ip address add %1$s/24 dev $3 && ip route replace $1 dev $3 src %1$s"
                        .formatted(address));
        cluster.edit("name: etcd1", "name: first");
        cluster.edit("address: " + cluster.address(5), "address: %s, host: %s".formatted(address, cluster.address(5)));

        change("cluster up", 3);

        assertThat(cluster.run("member list").output())
                .contains("first", address + ":2380")
                .doesNotContain("etcd1");
        assertThat(rules("etcd4")).contains(address).doesNotContain(cluster.address(5));
    }

    @Test
    @Order(6)
    void aRebootAfterTheDataWasMovedDoesNotStartTheMemberEmpty() throws Exception {
        cluster.edit("/var/lib/etcd", "/srv/etcd");
        hosts.run(
                "etcd3", "mount", "--bind", "/etc/etcd/etcd.conf.yml", "/etc/etcd/etcd.conf.yml"); // cannot be replaced
        assertThat(cluster.refused("cluster up --yes")).contains("cannot restart etcd3 at the new address");

        hosts.powerOff("etcd3");
        hosts.powerOn("etcd3");

        assertThat(hosts.run("etcd3", "sh", "-c", "systemctl is-active etcd; ls /var/lib/etcd"))
                .isEqualTo("inactive\n");
        change("cluster resume", 3);
    }

    @Test
    @Order(7)
    void aFullDatabaseTakesWritesAgain() throws Exception {
        cluster.underLoad("space recover", cluster.client(), 1, () -> {
            try (EtcdClient client = new GrpcClients().connect(cluster.client())) {
                PutRequest large = PutRequest.of(Bytes.of("large"), Bytes.of("x".repeat(1_000_000)));
                assertThatThrownBy(() -> IntStream.range(0, 100)
                                .forEach(_ -> client.keys().put(large)))
                        .hasMessageContaining("space exceeded");
            }
            cluster.run("space recover --yes");
        });

        cluster.run("put after recovery");
        cluster.assertNoDrift();
    }

    private static void change(String line, int voters) throws Exception {
        cluster.underLoad(line + " --yes");
        assertThat(cluster.run("status").output())
                .contains("%1$d of %1$d voting members are healthy".formatted(voters));
        cluster.assertNoDrift();
    }

    private static String rules(String host) {
        return hosts.run(host, "ufw", "show", "added");
    }
}
