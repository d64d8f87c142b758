package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One operator builds a cluster, a colleague has only SSH, and a CI job has only the cluster file. */
@Tag("hosts")
@Tag("long")
@Timeout(1800)
class TeamE2E {

    private static final String RECORD = "/var/lib/quorate-etcd.service/shared";

    @TempDir
    private Path homes;

    private HostedCluster owner;
    private HostedCluster colleague;
    private Path inGit;

    @Test
    void eachTakesOverFromTheOthers() throws Exception {
        try (HostedCluster built = HostedCluster.onFreshHosts(Files.createDirectory(homes.resolve("owner")), 4)) {
            owner = built;
            owner.up(HostedCluster.etcd(EtcdBinaries.V3_5).replace("[etcd]", "[etcd, etcdctl, etcdutl]")
                    + "configuration:\n  options:\n    snapshot-count: 50000\n");
            owner.run("snapshot schedule prod --member etcd1 --yes");
            inGit = Files.copy(owner.directory().resolve("cluster.yaml"), homes.resolve("git.yaml"));

            assertLookingAndJoiningChangeNoHost();
            assertAMoveIsNotUndone();
            assertAKilledRestoreIsContinued();
            assertASecondAuthorityStays();
        }
    }

    private HostedCluster emptyHome() throws IOException {
        var home = new HostedCluster(Files.createTempDirectory(homes, "home"), owner.hosts(), owner.size());
        home.allowSsh();
        return home;
    }

    private String files() {
        return owner.hosts().run("etcd1", "cat", RECORD, "/etc/etcd/pki/ca.crt", "/etc/etcd/pki/server.crt");
    }

    private void assertLookingAndJoiningChangeNoHost() throws IOException {
        String before = files();
        colleague = emptyHome();

        emptyHome().run("cluster up --yes --file " + inGit);
        colleague.run("cluster adopt --hosts " + owner.address(2));

        assertThat(colleague.run("snapshot list").output()).contains("prod-etcd1-");
        assertThat(colleague.run("recover timeline").output()).contains("`snapshot schedule`");
        colleague.assertNoDrift();
        assertThat(files())
                .isEqualTo(before)
                .doesNotContain("PRIVATE KEY", owner.hosts().key().toString());
    }

    private void assertAMoveIsNotUndone() throws IOException {
        owner.run("member replace etcd3 prod --yes --host " + owner.address(4));
        String moved = "+ members.etcd3.address: " + owner.address(4);
        colleague.edit("50000", "20000");

        assertThat(emptyHome().refused("cluster up --yes --file " + inGit)).contains("would undo", moved);
        assertThat(colleague.refused("cluster up prod --yes"))
                .contains("out of date", "ran member replace etcd3", moved);

        colleague.run("cluster adopt prod --update");
        colleague.run("cluster up prod --yes");
        assertThat(owner.hosts().run("etcd4", "cat", "/etc/etcd/etcd.conf.yml")).contains("snapshot-count: 20000");
    }

    /** The owner's copy is stale by now, which does not keep the restore from beginning. */
    private void assertAKilledRestoreIsContinued() throws Exception {
        Path snapshot = homes.resolve("backup.db");
        owner.run("put important yes");
        owner.run("snapshot save " + snapshot);
        owner.run("del important");
        Path error = homes.resolve("error");
        Process restore = new BuiltProgram(owner.home())
                .start(homes.resolve("output"), error, "recover", "restore", snapshot.toString(), "prod", "--yes");
        try {
            Waits.await("the first replaced data")
                    .atMost(Duration.ofMinutes(5))
                    .until(() -> Files.readString(error).matches("(?s).*Replace the data of etcd[^\n]*: done.*")
                            || !restore.isAlive());
            assertThat(restore.isAlive()).as(Files.readString(error)).isTrue();
        } finally {
            restore.destroyForcibly().waitFor();
        }
        HostedCluster onCall = emptyHome();

        assertThat(onCall.console().run("recover", "--hosts", owner.address(1)).output())
                .contains("started recover restore", "cluster adopt prod");
        assertThat(onCall.run("cluster adopt --hosts " + owner.address(1)).errorText())
                .contains("a recovery has not finished");
        String line = "recover restore %s prod"
                .formatted(Files.move(snapshot, onCall.home().resolve("copy.db")));
        Waits.await("the end of the lock")
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> !onCall.refused(line).contains("another console"));
        onCall.run(line + " --yes");

        assertThat(owner.run("get important").output()).contains("yes");
        assertThat(owner.run("recover prod").output()).contains("prod: healthy", "ran recover restore");
        assertThat(owner.hosts().run("etcd4", "cat", "/etc/etcd/etcd.conf.yml")).contains("snapshot-count: 20000");
    }

    private void assertASecondAuthorityStays() {
        colleague.run("recover certificates prod --new-ca --yes");

        owner.console().run("cluster", "up", "prod", "--yes");

        assertThat(owner.hosts()
                        .run("etcd1", "grep", "-c", "BEGIN CERTIFICATE", "/etc/etcd/pki/ca.crt")
                        .strip())
                .isEqualTo("2");
        colleague.run("put colleague 1");
        owner.run("put owner 1");
    }
}
