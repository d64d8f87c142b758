package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that was made by hand, with firewalls and authentication by certificates, is adopted and then changed. */
@Tag("hosts")
@Tag("long")
@Timeout(1800)
class AdoptedChangesE2E {
    @TempDir
    private Path home;

    private HostedCluster cluster;

    @BeforeEach
    void adopt() throws Exception {
        cluster = HostedCluster.onFreshHosts(home, 4);
        TestHosts hosts = cluster.hosts();

        String firewall =
                "ufw allow 22/tcp; ufw allow from %s to any port 2379:2380 proto tcp; ufw allow from 192.0.2.1 to any port 2379 proto tcp; ufw --force enable"
                        .formatted(cluster.address(1).replaceAll("\\d+$", "0/24"));
        cluster.hostNames().subList(0, 3).forEach(host -> hosts.run(host, "sh", "-ec", firewall));
        Path made = AdoptE2E.madeByHand(home, hosts, "000", EtcdBinaries.V3_5);
        new BuiltProgram(home)
                .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                        .formatted(hosts.key(), hosts.knownHosts()));
        Shell.run(
                made,
                List.of(
                        "sh",
                        "-c",
                        "openssl req -new -key c.key -subj /CN=root | openssl x509 -req -CA ca.crt -CAkey ca.key -extfile server1.ext -out c.crt"));
        cluster.run(
                "cluster adopt prod --cacert=%1$s/ca.crt --cert=%1$s/c.crt --key=%1$s/c.key --endpoints=https://%2$s:2379"
                        .formatted(made, cluster.address(1)));
        List.of("user add root --no-password", "auth enable --yes").forEach(cluster::run);
    }

    @AfterEach
    void removeFirewalls() {
        if (cluster != null) {
            cluster.hosts().reset(cluster.hostNames().toArray(String[]::new));
        }
    }

    @Test
    void takesEveryChange() throws Exception {
        cluster.assertNoDrift();
        cluster.edit("192.0.2.1", "192.0.2.2");
        change("cluster up");
        assertThat(cluster.hosts().run("etcd2", "ufw", "show", "added"))
                .contains("192.0.2.2")
                .doesNotContain("192.0.2.1");

        String replace = "member replace node-1 --host " + cluster.address(4);
        assertThat(cluster.refused(replace + " --yes"))
                .contains("server.crt is missing", "pki import", "--new-ca")
                .doesNotContainPattern("Remove \\S+ from the cluster: done");
        change("cluster upgrade 3.6.16 --soak 0s");
        cluster.run("pki import %1$s/ca.crt %1$s/ca.key".formatted(home.resolve("made")));
        change("pki renew --all --install");
        change("pki rotate-ca --soak 0s");
        change(replace);
        assertThat(cluster.hosts().run("etcd4", "ufw", "show", "added")).contains("192.0.2.2");

        cluster.edit("name: node-2", "name: second");
        change("cluster up");
        assertThat(cluster.run("member list").output()).contains("second", cluster.address(4));
    }

    private void change(String line) {
        cluster.run(line + " --yes");
        cluster.assertNoDrift();
        assertThat(cluster.run("user list").output()).contains("root");
    }
}
