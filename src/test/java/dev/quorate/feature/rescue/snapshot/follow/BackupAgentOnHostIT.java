package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.S3Server;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code snapshot schedule --continuous} with a real package, on a real host that has no Java. */
@Tag("hosts")
class BackupAgentOnHostIT {

    private static final String SERVICE = "quorate-follow-etcd";
    private static final String DESTINATION = "etcd1:/var/backups/etcd/prod/continuous";

    @TempDir
    static Path packages;

    @TempDir
    Path home;

    private static String archive;
    private HostedCluster cluster;

    @BeforeAll
    static void pack() {
        String script = Path.of("scripts/package").toAbsolutePath().toString();
        Shell.run(packages, List.of(script, "--no-build", "--no-class-cache", "--output", ".", "archive"));
        archive = packages.resolve(
                        Shell.run(packages, List.of("sh", "-c", "ls *.tar.gz")).strip())
                .toString();
    }

    @BeforeEach
    void buildTheCluster() throws IOException {
        cluster = HostedCluster.onFreshHosts(home, 1);
        TestHosts hosts = cluster.hosts();
        Path file = Files.writeString(home.resolve("prod.yaml"), """
                name: prod
                token: prod-token
                members: [{name: etcd1, address: %s}]
                etcd: {version: %s, source: %s}
                ssh: {user: deploy, identity: %s, known-hosts: %s}
                """.formatted(
                        cluster.address(1),
                        EtcdBinaries.V3_5,
                        EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent(),
                        hosts.key(),
                        hosts.knownHosts()));
        cluster.run("cluster up --yes --file " + file);
    }

    @AfterEach
    void stop() {
        cluster.hosts().run("etcd1", "sh", "-c", "systemctl stop $0 s3 etcd || true", SERVICE);
    }

    @Test
    void theServiceOutlastsAKillAndItsBackupRestoresAnEarlierTime() {
        assertThat(cluster.refused("snapshot schedule --continuous --yes")).contains("--package");
        cluster.run("snapshot schedule --continuous --yes --package " + archive);
        cluster.run("put key right");
        cluster.hosts().run("etcd1", "sh", "-c", "kill -KILL $(systemctl show -p MainPID --value " + SERVICE + ")");
        putAndAwaitBackup("other later");
        Instant right = Instant.now();
        putAndAwaitBackup("key wrong");

        cluster.hosts().run("etcd1", "systemctl", "stop", SERVICE);
        assertThat(cluster.refused("status")).contains("the backup agent was stopped");
        assertThat(cluster.refused("snapshot schedule status")).contains("the backup agent was stopped");
        cluster.hosts().run("etcd1", "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd/member");
        assertThat(cluster.console().run("recover").output()).contains("recover restore " + DESTINATION);
        cluster.run("recover restore " + DESTINATION + " --yes --at " + right);

        assertThat(cluster.run("get --from-key a").output()).isEqualTo("key\nright\nother\nlater\n");
        assertThat(cluster.directory().resolve("restore")).isEmptyDirectory();
        cluster.run("snapshot schedule remove --yes");
        assertThat(cluster.run("status").output()).doesNotContain("continuous");
        assertThat(cluster.hosts().run("etcd1", "ls", "/etc", "/opt", "/var/lib", "/etc/systemd/system"))
                .doesNotContain(SERVICE);
    }

    @Tag("long")
    @Test
    void anInstalledQuorateInstallsItselfAndBothKindsOfScheduleUseS3WithALogin() throws Exception {
        Path remotes = startS3();
        cluster.run("user add root:s3cr3t");
        cluster.run("auth enable --verify-login --user=root:s3cr3t --yes");
        String login = " --login-file " + Files.writeString(home.resolve("login"), "root:s3cr3t\n");
        String flags = " --yes --rclone-config " + remotes + " --upload rclone:secret:";
        Shell.run(home, List.of("tar", "-xf", archive, "--one-top-level=installed", "--strip-components=1"));
        assertThat(cluster.refused("snapshot schedule --continuous --package " + archive + flags + "all"))
                .contains("--login-file");

        BuiltProgram.Result installed = new BuiltProgram(home)
                .script(
                        "QUORATE_CLASSES=-Xshare:auto ~/installed/bin/quorate snapshot schedule --continuous" + flags
                                + "all" + login,
                        Map.of(),
                        List.of());
        cluster.run("snapshot schedule --every 1d --keep 1 --keep-uploaded 2" + flags + "hourly" + login);
        cluster.hosts()
                .run("etcd1", "sh", "-ec", "for run in 1 2 3; do sleep 1; systemctl start quorate-snapshot-etcd; done");

        assertThat(installed.status()).as("%s", installed).isZero();
        assertThat(installed.output() + installed.error()).doesNotContain("s3cr3t", "tester-secret");
        assertThat(inS3("all")).contains(".db.json", ".changes");
        assertThat(inS3("hourly").lines()).hasSize(4);
    }

    /** Starts MinIO on the loopback address of the host, and returns the configuration of rclone for it. */
    private Path startS3() throws IOException {
        for (Path program : List.of(S3Server.program(), Tools.require("rclone"))) {
            Files.copy(
                    program,
                    cluster.hosts().disk("etcd1").resolve("usr/bin").resolve(program.getFileName()),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        String environment = String.join(" ", S3Server.ENVIRONMENT);
        String start =
                "mkdir -p /srv/s3/backups && systemd-run --unit s3 env HOME=/srv %s minio server --address 127.0.0.1:9000 /srv/s3"
                        .formatted(environment);
        cluster.hosts().run("etcd1", "sh", "-c", start);
        return Files.writeString(home.resolve("rclone.conf"), S3Server.remotes(9000));
    }

    private String inS3(String directory) {
        return cluster.hosts()
                .run("etcd1", "rclone", "--config=/etc/" + SERVICE + "/rclone.conf", "lsf", "secret:" + directory);
    }

    private void putAndAwaitBackup(String words) {
        String revision =
                cluster.run("put -w fields " + words).output().replaceFirst("(?s).*\"Revision\" : (\\d+).*", "$1");
        Waits.await("revision " + revision + " in the backup")
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> cluster.console().run("status").output().contains(" ago, at revision " + revision));
    }
}
