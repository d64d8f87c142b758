package dev.quorate.feature.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.PlanHashes;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled snapshots, copies of them and the host checks of {@code doctor}, on one cluster of two real hosts. */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupsAndDoctorIT {

    private static final String SERVICE = "quorate-snapshot-etcd";
    private static final String BACKUPS = "/srv/it's $(a) 100% backup";

    @TempDir
    private static Path home;

    private static TestHosts hosts;

    @BeforeAll
    static void buildTheCluster() throws IOException {
        hosts = TestHosts.fresh(2);
        Path file = Files.writeString(home.resolve("prod.yaml"), """
                name: prod
                token: prod-token
                members: [{name: etcd1, address: %s}, {name: etcd2, address: %s}]
                etcd: {version: %s, source: %s}
                ssh: {user: deploy, identity: %s, known-hosts: %s}
                """.formatted(
                        hosts.address("etcd1"),
                        hosts.address("etcd2"),
                        EtcdBinaries.V3_5,
                        EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent(),
                        hosts.key(),
                        hosts.knownHosts()));
        Program.Result up = program().run("cluster", "up", "--file", file.toString(), "--yes");
        assertThat(up.status()).as("%s", up).isZero();
        prod().succeeds("put", "key", "value");
    }

    @Test
    @Order(0)
    void recoverGivesDataThatRootOwnsBackToEtcd() {
        hosts.run(
                "etcd2",
                "sh",
                "-ec",
                "systemctl stop etcd; chown root /var/lib/etcd /var/lib/etcd/member/snap/db; chmod 400 /var/lib/etcd/member/snap/db");

        String advice = prod().run("recover").output().replaceFirst("(?s).*\ndo: ([^\n]+).*", "$1");

        assertThat(advice)
                .startsWith(
                        "host exec --hosts etcd2 --sudo 'chown etcd:etcd /var/lib/etcd && chown -R etcd:etcd /var/lib/etcd/member && chmod");
        assertThat(program()
                        .run("-c", advice + " --yes; cluster up prod --yes; get key")
                        .output())
                .endsWith("value\n");
    }

    @Test
    @Order(1)
    void aScheduleSavesVerifiedSnapshotsAndKeepsTheNewest() {
        assertThat(prod().run("doctor", "--period=1ms").output())
                .contains("no snapshot or continuous backup of this cluster")
                .doesNotContain("client-as-peer", "no-corruption-check", "no-revocation-list")
                .doesNotContain("cluster file", "sets force-new-cluster")
                .doesNotContainPattern("host(?!name=)(?<!=localhost)");
        assertThat(prod().fails("snapshot", "schedule", "--every=7m").errorText())
                .contains("divides an hour");

        prod().succeeds("snapshot", "schedule", "--member=etcd1", "--every=1d", "--keep=2", "--directory", BACKUPS);
        assertThat(prod().succeeds("status").output())
                .containsPattern("schedule, checked \\w+ ago: ok; its last snapshot was \\w+ old");
        assertThat(hosts.run("etcd1", "systemctl", "is-active", SERVICE + ".timer"))
                .startsWith("active");
        hosts.run(
                "etcd1",
                "sh",
                "-c",
                "systemctl stop $0.timer; for run in 1 2; do sleep 1; systemctl start $0; done",
                SERVICE);

        Program.Result status = prod().run("snapshot", "schedule", "status");
        assertThat(status.output()).containsPattern("etcd1, ok, \\d+s, 1d, 2, ").contains("etcd2, no schedule");
        assertThat(status.error().getFirst()).contains("etcd1: the timer is stopped");
        assertThat(prod().succeeds("status", "-w", "json").output())
                .contains("\"result\":\"etcd1: the timer is stopped");
        assertThat(prod().succeeds("snapshot", "list", "etcd1:").output().lines())
                .hasSize(2)
                .allMatch(line -> line.contains(", prod, etcd1, "));
    }

    @Test
    @Order(2)
    void copiesAndPrunesOverSshButNeverOverwritesOrSpreadsDamage() {
        String name = prod().succeeds("snapshot", "copy", "etcd1:").output().split(",", 2)[0];
        assertThat(prod().succeeds("snapshot", "get", name, "key").output()).isEqualTo("key\nvalue\n");
        prod().succeeds("snapshot", "copy", name, "etcd2:/srv/copies");
        prod().succeeds("snapshot", "copy", "etcd1:" + name, "etcd2:/srv/copies");
        prod().succeeds("snapshot", "prune", "etcd1:", "--keep=1");
        assertThat(prod().succeeds("snapshot", "list", "etcd1:").output())
                .isEqualTo(
                        prod().succeeds("snapshot", "list", "etcd2:/srv/copies").output());

        hosts.run("etcd2", "sh", "-c", "printf damage | dd of=/srv/copies/$0 bs=1 seek=9000 conv=notrunc", name);

        assertThat(prod().fails("snapshot", "copy", name, "etcd2:/srv/copies").errorText())
                .contains("exists with different content");
        assertThat(prod().fails(
                                "snapshot",
                                "copy",
                                "etcd2:/srv/copies/",
                                home.resolve("none").toString())
                        .errorText())
                .contains("etcd2:/srv/copies/" + name + " was damaged or changed after it was saved");
        assertThat(home.resolve("none")).doesNotExist();
    }

    @Test
    @Order(3)
    void theDoctorFindsWhatIsWrongOnTheHosts() {
        hosts.run("etcd1", "sh", "-ec", """
                mount -t tmpfs -o size=1m small "$1"
                ! systemctl start $0
                umount "$1"
                mkdir -p /etc/systemd/system/etcd.service.d
                cd /etc/systemd/system/etcd.service.d
                printf '[Service]\\nEnvironment="ETCD_FORCE_NEW_CLUSTER=true"\\n' >on.conf
                printf '[Service]\\n# --force-new-cluster\\nEnvironment=ETCD_FORCE_NEW_CLUSTER=false\\n' >off.conf
                iptables -A OUTPUT -p tcp --dport 2380 -m owner --uid-owner 0 --syn -j REJECT
                """, SERVICE, BACKUPS);
        hosts.run("etcd2", "sed", "-i", "s/^RestartSec=.*/RestartSec=99/", "/etc/systemd/system/etcd.service");
        hosts.skew("etcd2", "+1h");

        Program.Result doctor = prod().run("doctor", "--period=1ms", "-w", "simple");

        hosts.skew("etcd2", "0");
        hosts.run("etcd1", "sh", "-c", "iptables -F OUTPUT; rm /etc/systemd/system/etcd.service.d/o*.conf");
        assertThat(doctor.status()).isEqualTo(1);
        assertThat(doctor.output())
                .contains(
                        "blocker: etcd1: /etc/systemd/system/etcd.service.d/on.conf sets force-new-cluster",
                        "blocker: etcd2: the clock of etcd2 is ",
                        hosts.address("etcd2") + ":2380 cannot be reached from etcd1",
                        "etcd2: the host differs from the cluster file: /etc/systemd/system/etcd.service",
                        "etcd1: snapshot schedule: the last run failed: cannot save the snapshot: less than")
                .doesNotContain("off.conf sets", "etcd1: its peer URL", "no snapshot");
        assertThat(prod().run("status").output()).contains("etcd1: the last run failed");
    }

    @Test
    @Order(4)
    void reportsAMemberThatLacksTheScheduleOfAll() {
        prod().succeeds("snapshot", "schedule", "--every=1d", "--directory=/srv/all");
        prod().succeeds("snapshot", "schedule", "remove", "--member=etcd2");

        assertThat(prod().fails("snapshot", "schedule", "status").errorText())
                .contains("etcd2: this host has no snapshot timer");
        assertThat(prod().run("doctor", "--period=1ms", "-w", "simple").output())
                .contains("etcd2: snapshot schedule: this host has no snapshot timer");
    }

    @Test
    @Order(5)
    @Tag("long")
    void prunesOnlyItsOwnOldUploadsWhoseDataTheClusterStillHas() throws IOException {
        Path rclone = Tools.require("rclone");
        Files.copy(rclone, hosts.disk("etcd1").resolve("usr/bin/rclone"), StandardCopyOption.COPY_ATTRIBUTES);
        Path configuration = Files.writeString(home.resolve("rclone.conf"), "[far]\ntype = local\n");
        hosts.run("etcd1", "sh", "-ec", """
    mkdir /srv/far && cd /srv/far
    old() { echo '{"saved":"2020-01-01T00:00:00Z","revision":'$2} | tee prod-$1T000000Z.db >prod-$1T000000Z.db.json; }
    old etcd1-20200101 99999; old etcd1-20200102 1; old etcd1-20200103 1; old etcd1-20200104 1; old etcd2-20200101 1
    """);

        prod().succeeds(
                        "snapshot",
                        "schedule",
                        "--member=etcd1",
                        "--every=1d",
                        "--upload=rclone:far:/srv/far",
                        "--keep-uploaded=2",
                        "--rclone-config=" + configuration);

        // The first snapshot after a loss of data stays, because it shows the loss.
        assertThat(hosts.run("etcd1", "ls", "/srv/far"))
                .contains("etcd1-20200101", "etcd1-20200102", "etcd1-20200104", "etcd2-20200101")
                .doesNotContain("20200103");
    }

    @Test
    @Order(6)
    void withAuthenticationAScheduleNeedsALoginThatIsNeverShown() throws IOException {
        prod().succeeds("user", "add", "root:s3cr3t");
        prod().succeeds("auth", "enable", "--verify-login", "--user=root:s3cr3t");
        Path login = Files.writeString(home.resolve("login"), "root:s3cr3t\n");

        assertThat(prod().fails("snapshot", "schedule", "--member=etcd2").errorText())
                .contains("cannot back up etcd2", "--login-file");
        String plan = prod().succeeds("snapshot", "schedule", "--member=etcd2", "--login-file=" + login, "--dry-run")
                .output();
        String approve = "--approve=" + PlanHashes.in(plan);
        assertThat(prod().fails(
                                "snapshot",
                                "schedule",
                                "--member=etcd2",
                                "--login-file=" + login,
                                "--upload=rclone:other:place",
                                approve)
                        .errorText())
                .contains("differs from the approved plan");
        prod().succeeds("snapshot", "schedule", "--member=etcd2", "--login-file=" + login, approve);

        assertThat(prod().succeeds("snapshot", "list", "etcd2:").output()).contains("authentication on");
        assertThat(plan + Files.readString(home.resolve("audit.jsonl"))).doesNotContain("s3cr3t");
    }

    @Test
    @Order(7)
    void afterTheLossOfAllDataRecoverFindsTheSnapshotsOnTheHosts() throws IOException {
        List.of("etcd1", "etcd2")
                .forEach(host -> hosts.run(host, "sh", "-c", "systemctl stop etcd; rm -r /var/lib/etcd/member"));
        Files.move(home.resolve("clusters/prod/snapshots"), home.resolve("elsewhere"));

        assertThat(prod().run("recover").output()).contains("data lost", "do: snapshot copy etcd2:");
        String listed = prod().succeeds("snapshot", "list").output().split(",", 2)[0];
        assertThat(listed).startsWith("etcd2:/var/backups/etcd/prod/prod-etcd2-");
        assertThat(prod().succeeds("snapshot", "verify", listed.replaceFirst(".*/", ""))
                        .output())
                .contains("is intact");
        prod().succeeds("snapshot", "copy", "etcd2:");
        assertThat(prod().run("recover").output()).contains("do: recover restore prod-etcd2-");
    }

    @Test
    @Order(8)
    void removingTheScheduleOrTheClusterLeavesOnlyTheSnapshots() {
        prod().succeeds("snapshot", "schedule", "remove", "--member=etcd1");
        assertThat(prod().succeeds("snapshot", "schedule", "status").output())
                .contains("etcd1, no schedule", "etcd2, ok");

        prod().succeeds("cluster", "down", "--purge");

        assertThat(hosts.run("etcd2", "find", "/etc", "-name", SERVICE + "*")).isEmpty();
        assertThat(home.resolve("clusters/prod/journal/schedule")).doesNotExist();
        assertThat(hosts.run("etcd2", "ls", "/var/backups/etcd/prod")).contains(".db\n");
    }

    private static Program prod() {
        return program()
                .withTrailingOptions(List.of("--cluster=prod", "--yes", "--dial-timeout=20s", "--command-timeout=20s"));
    }

    private static Program program() {
        return new Program(home);
    }
}
