package dev.quorate.feature.rescue.snapshot;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command block of {@code docs/backups.md} in order, with an installed Quorate. The member is on etcd1, and MinIO is on
 * etcd2. Only the example's address and time are replaced, and {@code --yes} is added.
 */
@Tag("hosts")
@Tag("long")
class BackupsManualE2E {

    private static final String WORST_CASE = "## Restore on a new machine";

    private static final Pattern COMMAND = Pattern.compile("^ {4,}(\\S.*)");

    @TempDir
    Path first;

    @TempDir
    Path second;

    private final TestHosts hosts = TestHosts.fresh(2);
    private Path home;

    @AfterEach
    void stop() {
        hosts.run("etcd1", "sh", "-c", "systemctl stop quorate-follow-etcd quorate-snapshot-etcd.timer etcd || true");
        hosts.run("etcd2", "sh", "-c", "systemctl stop s3 || true");
    }

    @Test
    void everyCommandWorksAndAClusterComesBackFromItsBucketAlone() throws Exception {
        String[] page = Files.readString(Path.of("docs/backups.md")).split(WORST_CASE);
        prepare();

        runBlocks(page[0]);
        String revision =
                shell("quorate put /app/last written -w fields").replaceFirst("(?s).*\"Revision\" : (\\d+).*", "$1");
        Waits.await("the last write in the backup")
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> shell("quorate status").contains(" ago, at revision " + revision));
        String scheduled = shell("quorate snapshot list");
        assertThat(scheduled)
                .contains("etcd1:/var/backups/etcd/prod/prod-etcd1-", "rclone:s3:backups/prod/prod-etcd1-");
        for (String line : scheduled
                .lines()
                .filter(line -> line.contains("prod-etcd1-"))
                .limit(2)
                .toList()) {
            assertThat(shell("quorate recover restore --dry-run " + line.split(",", 2)[0] + " 2>&1"))
                    .contains("prod-etcd1-");
        }
        String authority = hosts.run("etcd1", "cat", "/etc/etcd/pki/ca.crt");
        loseTheDataAndTheOperatorsMachine();
        runBlocks(page[1]);

        assertThat(hosts.run("etcd1", "cat", "/etc/etcd/pki/ca.crt")).isEqualTo(authority);
        Path old = first.resolve(".quorate/clusters/prod/pki");
        assertThat(shell(
                        "%s --endpoints https://%s:2379 --cacert %3$s/ca.crt --cert %3$s/client.crt --key %3$s/client.key get /app/last"
                                .formatted(EtcdBinaries.etcdctl(EtcdBinaries.V3_5), hosts.address("etcd1"), old)))
                .isEqualTo("/app/last\nwritten\n");
        Waits.await("the backup of the restored cluster")
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> shell("quorate snapshot schedule status || true").contains(" ago, at revision 1000000"));
        shell("quorate pki renew --all --install --yes --passphrase-file passphrase.txt");
    }

    /** What the page takes for granted: Quorate, a cluster with some keys, rclone, and a bucket. */
    private void prepare() throws Exception {
        arriveAt(first);
        Shell.run(
                first,
                List.of(
                        Path.of("scripts/package").toAbsolutePath().toString(),
                        "--no-build",
                        "--no-class-cache",
                        "--output",
                        ".",
                        "archive"));
        Shell.run(first, List.of("sh", "-c", "tar -xf *.tar.gz --one-top-level=installed --strip-components=1"));
        Files.copy(
                Tools.require("rclone"),
                hosts.disk("etcd1").resolve("usr/bin/rclone"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(
                S3Server.program(), hosts.disk("etcd2").resolve("usr/bin/minio"), StandardCopyOption.COPY_ATTRIBUTES);
        hosts.run(
                "etcd2",
                "sh",
                "-c",
                "mkdir -p /srv/s3/backups && systemd-run --unit s3 env HOME=/srv %s minio server --address :9000 /srv/s3"
                        .formatted(String.join(" ", S3Server.ENVIRONMENT)));
        Files.writeString(
                first.resolve("rclone.conf"),
                S3Server.remotes(9000)
                        .replace("127.0.0.1", hosts.address("etcd2"))
                        .replaceFirst("(?s)\\[secret].*", ""));
        Files.writeString(first.resolve("passphrase.txt"), "a long passphrase\n");
        Files.writeString(
                Files.createDirectories(first.resolve(".quorate/clusters/prod")).resolve("cluster.yaml"), """
                name: prod
                token: prod-token
                members: [{name: etcd1, address: %s}]
                etcd: {version: %s, source: %s}
                """.formatted(
                                hosts.address("etcd1"),
                                EtcdBinaries.V3_5,
                                EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent()));
        shell("quorate cluster up prod --yes; quorate -c 'put /app/db/host db1; put /app/limit 5'");
    }

    private void arriveAt(Path machine) throws IOException {
        home = machine;
        new HostedCluster(machine, hosts, 1).allowSsh();
    }

    /** Only the files that the page says to keep reach the new machine. */
    private void loseTheDataAndTheOperatorsMachine() throws IOException {
        hosts.run("etcd1", "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd/member /var/backups/etcd");
        Files.createDirectory(second.resolve("ca-copy"));
        for (String kept : List.of("rclone.conf", "passphrase.txt", "ca-copy/ca.crt", "ca-copy/ca.key")) {
            Files.copy(first.resolve(kept), second.resolve(kept));
        }
        arriveAt(second);
    }

    private void runBlocks(String text) throws Exception {
        boolean inShell = false;
        int commands = 0;
        for (String line : text.lines().toList()) {
            Matcher command = COMMAND.matcher(line);
            if (line.strip().startsWith("```")) {
                inShell = !inShell;
            } else if (inShell) {
                shell(line);
            } else if (command.matches()) {
                run(command.group(1)
                        .replace("10.0.0.1", hosts.address("etcd1"))
                        .replace("'2026-03-01 10:42 UTC'", Instant.now().toString()));
                commands++;
            }
        }
        assertThat(commands).isPositive();
    }

    private void run(String command) throws Exception {
        if (command.startsWith("snapshot follow")) {
            shell(
                    "quorate %s 2>followed & until grep -qs 'saving the changes' followed; do kill -0 $!; sleep 0.3; done; kill $!; wait $! || grep 'stopped after' followed"
                            .formatted(command));
            // It is an alternative to the service, so its end must not count as a failure of the backup.
            shell("quorate " + command.replace("follow", "follow --forget"));
        } else {
            shell("quorate " + command + " --yes");
        }
    }

    /** Returns the output of {@code script}, which must succeed. */
    private String shell(String script) throws Exception {
        String setup =
                "set -e; cd; unset AWS_CA_BUNDLE; export QUORATE_HOME=~/.quorate RCLONE_CONFIG=~/rclone.conf QUORATE_CLASSES=-Xshare:auto PATH=%s/installed/bin:%s:$PATH; "
                        .formatted(first, EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent());
        BuiltProgram.Result result = new BuiltProgram(home).script(setup + script, Map.of(), List.of());
        System.out.printf("$ %s%n%s%s", script, result.error(), result.output());
        assertThat(result.status()).as("%s: %s", script, result).isZero();
        return result.output();
    }
}
