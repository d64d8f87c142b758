package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.S3Server;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large snapshot on a host or in a bucket is restored without passing through this machine. */
@Tag("hosts")
@Tag("long")
class RemoteSnapshotsE2E {
    @TempDir
    private Path home;

    @Test
    void theHostsReadTheSnapshotByThemselves() throws Exception {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, 3);
                S3Server s3 = new S3Server(home, cluster.address(1).replaceFirst("\\d+$", "1"))) {
            cluster.up(HostedCluster.etcd(EtcdBinaries.V3_5));
            try (var client = new IndependentClient(cluster.client())) {
                for (int number = 0; number < 280; number++) {
                    client.put("large/" + number, "x".repeat(1 << 16));
                }
                client.put("kept", "1");
            }
            Path file = home.resolve("large.db");
            cluster.run("snapshot save " + file);
            cluster.run("snapshot copy " + file + " etcd2:/var/backups/");
            s3.rclone("copy", file.toString(), "s3:backups/prod");

            assertRestoredBy("etcd2", cluster, "etcd2:/var/backups/large.db");
            assertRestoredBy("etcd1", cluster, "rclone:s3:backups/prod/large.db");
            assertDamageIsFoundInTime(cluster);

            cluster.hosts().run("etcd1", "mv", "/usr/bin/curl", "/usr/bin/curl.off");
            assertThat(restore("rclone:s3:backups/prod/large.db", "--dry-run"))
                    .contains("etcd1 cannot get the snapshot directly")
                    .doesNotContain("Signature");
            assertFetchedIfNobodyCouldAddMembers(cluster);
        }
    }

    private void assertRestoredBy(String member, HostedCluster cluster, String location) throws Exception {
        cluster.run("del kept");
        long sent = receivedFromHosts(cluster);

        String said = restore(location, "--yes");

        assertThat(said).contains(member + " accepts writes now", "can tolerate 1 failure");
        assertThat(receivedFromHosts(cluster) - sent).isLessThan(12 << 20);
        assertThat(cluster.run("get kept").output()).isEqualTo("kept\n1\n");
        assertThat(cluster.run("recover").output()).contains("prod: healthy");
        cluster.assertNoDrift();
    }

    private void assertFetchedIfNobodyCouldAddMembers(HostedCluster cluster) {
        String root = " --user root:secret";
        cluster.run("user add root:secret");
        cluster.run("user grant-role root root");
        cluster.run("auth enable --yes" + root);
        Path file = home.resolve("protected.db");
        cluster.run("snapshot save " + file + root);
        cluster.run("snapshot copy " + file + " etcd2:/var/backups/");
        cluster.run("del kept" + root);

        assertThat(cluster.run("recover restore etcd2:/var/backups/protected.db --yes" + root)
                        .errorText())
                .doesNotContain("accepts writes now");
        assertThat(cluster.run("get kept" + root).output()).isEqualTo("kept\n1\n");
        assertThat(cluster.run("recover" + root).output()).contains("prod: healthy");
    }

    /** Returns the standard error. The built program finds the configuration of rclone in its home directory. */
    private String restore(String location, String flag) throws Exception {
        BuiltProgram.Result result = new BuiltProgram(home).run("recover", "restore", location, flag);
        assertThat(result.status()).as(result.error()).isZero();
        return result.error();
    }

    /** The bytes that have arrived at this machine's end of the hosts' bridge. */
    private static long receivedFromHosts(HostedCluster cluster) throws IOException {
        String bridge = "qhosts" + cluster.address(1).split("\\.", -1)[2];
        return Long.parseLong(Files.readString(Path.of("/sys/class/net", bridge, "statistics/rx_bytes"))
                .strip());
    }

    private static void assertDamageIsFoundInTime(HostedCluster cluster) {
        cluster.run("put later 1");
        cluster.hosts()
                .run("etcd2", "sh", "-c", "printf y | dd of=/var/backups/large.db bs=1 seek=3000000 conv=notrunc");

        assertThat(cluster.refused("recover restore etcd2:/var/backups/large.db --yes"))
                .contains("sha256");

        cluster.run("recover abort --yes");
        assertThat(cluster.run("get later").output()).isEqualTo("later\n1\n");
    }
}
