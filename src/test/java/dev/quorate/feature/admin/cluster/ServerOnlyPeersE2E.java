package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members without a CA file for their peers verify each other with the CAs of their system. */
@Tag("hosts")
@Tag("long")
@Timeout(300)
class ServerOnlyPeersE2E {
    @TempDir
    private Path home;

    @Test
    void areRecoveredOnceTheirHostsTrustTheCa() throws IOException {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, 3)) {
            cluster.up(HostedCluster.etcd(EtcdBinaries.V3_5) + "configuration: {tls: {peers: mutual}}\n");
            String restore = "recover restore --yes " + home.resolve("a.db");
            cluster.run("put kept 1");
            cluster.run("snapshot save " + home.resolve("a.db"));
            cluster.edit("peers: mutual", "peers: server-only");

            assertThat(cluster.refused(restore)).contains("add the CA to the system's trust store");
            cluster.run("endpoint health");

            for (String host : cluster.hostNames()) {
                cluster.hosts()
                        .run(
                                host,
                                "sh",
                                "-c",
                                "install -m 644 /etc/etcd/pki/ca.crt /etc/ssl/certs/etcd.pem && openssl rehash /etc/ssl/certs");
            }
            cluster.run(restore);
            for (String host : List.of("etcd2", "etcd3")) {
                cluster.hosts().run(host, "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd/member");
            }
            cluster.run("recover force-new-cluster --yes");
            cluster.run("member replace etcd2 --yes");

            assertThat(cluster.run("get kept --print-value-only").output()).isEqualTo("1\n");
        }
    }
}
