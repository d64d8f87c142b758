package dev.quorate.feature.admin.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.PackageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with Debian's own etcd 3.4 is upgraded by packages while a client writes. */
@Tag("hosts")
@Tag("long")
@Timeout(1200)
class PackageUpgradeE2E {
    private static final String UPGRADE = "cluster upgrade 3.5.30 --soak 0s --yes";

    @TempDir
    private Path home;

    @Test
    void isRolledBackAfterTheFirstMemberAndThenDoneWithOneRestartOfEach() throws Exception {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, 3)) {
            cluster.up("etcd: {version: 3.4.23, source: package}\n");
            // The hosts cannot reach Debian's repositories.
            assertThat(cluster.refused(UPGRADE)).contains("the old package lists do not have etcd-server 3.5.30");
            offerNewVersion(cluster);

            cluster.underLoad("upgrade of packages, rolled back", cluster.client(), 1, () -> {
                cluster.console()
                        .noting(note -> {
                            if (note.matches(".* Restart .* with the requested version: done.*")) {
                                cluster.run("cluster abort");
                            }
                        })
                        .run(UPGRADE.split(" "));
                assertThat(versions(cluster)).containsOnlyOnce("3.5.30");
                cluster.run("cluster downgrade 3.4.23 --soak 0s --yes");
            });
            assertThat(versions(cluster)).doesNotContain("3.5.30");
            cluster.assertNoDrift();

            long starts = starts(cluster);
            cluster.underLoad(UPGRADE);
            assertThat(versions(cluster)).doesNotContain("3.4.23");
            assertThat(starts(cluster)).isEqualTo(starts + 3);
            cluster.assertNoDrift();
        }
    }

    /** apt downloads from {@code copy:} as it does from a server. */
    private static void offerNewVersion(HostedCluster cluster) throws IOException {
        for (String host : cluster.hostNames()) {
            Path sources = cluster.hosts().disk(host).resolve("etc/apt/sources.list");
            String own = Files.exists(sources) ? Files.readString(sources) : "";
            PackageArchive.on(cluster.hosts(), host, EtcdBinaries.etcd("3.5.30").getParent(), "3.5.30");
            Files.writeString(sources, Files.readString(sources).replace("file:", "copy:") + own);
        }
    }

    private static String versions(HostedCluster cluster) {
        return cluster.run("endpoint status --cluster").output();
    }

    private static long starts(HostedCluster cluster) {
        return cluster.hostNames().stream()
                .flatMap(host -> cluster.hosts()
                        .run(host, "journalctl", "--output=cat", "_PID=1")
                        .lines())
                .filter(line -> line.startsWith("Starting etcd"))
                .count();
    }
}
