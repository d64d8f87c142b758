package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose host was reinstalled gets its snapshot timer and its backup agent back. */
@Tag("hosts")
@Tag("long")
class ReplacedHostBackupsIT {

    @TempDir
    Path home;

    @Test
    void memberReplaceInstallsThemAgain() throws Exception {
        Shell.run(
                home,
                List.of(
                        Path.of("scripts/package").toAbsolutePath().toString(),
                        "--no-build",
                        "--no-class-cache",
                        "--output",
                        ".",
                        "archive"));
        Path archive =
                home.resolve(Shell.run(home, List.of("sh", "-c", "ls *.tar.gz")).strip());
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, 3)) {
            TestHosts hosts = cluster.hosts();
            cluster.up("etcd: {version: %s, source: %s}\n"
                    .formatted(
                            EtcdBinaries.V3_5,
                            EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent()));
            cluster.console()
                    .succeeds(
                            "snapshot",
                            "schedule",
                            "--yes",
                            "--every=6h",
                            "--keep=7",
                            "--compress",
                            "--directory=/srv/it's here");
            cluster.run("snapshot schedule --continuous --member etcd2 --every 2h --yes --package " + archive);
            String[] settings = {"cat", "/etc/quorate-snapshot-etcd/settings", "/etc/quorate-follow-etcd/follow.sh"};
            String before = hosts.run("etcd2", settings);
            hosts.reset("etcd2");

            Program.Result replaced = cluster.run("member replace etcd2 --yes");

            assertThat(replaced.errorText())
                    .contains("The snapshot timer on etcd2 works again", "The backup agent on etcd2 works again");
            assertThat(hosts.run("etcd2", settings)).isEqualTo(before);
            assertThat(cluster.run("snapshot schedule status").output())
                    .contains("etcd2, ok", "continuous backup in etcd2:");
            cluster.run("snapshot schedule remove --yes");
            assertThat(cluster.run("member replace etcd2 --yes").errorText())
                    .doesNotContain("snapshot timer", "backup agent");
        }
    }
}
