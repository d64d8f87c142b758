package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose own database is destroyed is applied to another. The cluster was restored once, so the log alone is of no use. */
@Timeout(400)
class CombinedDataIT {

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private final List<String> keys = new ArrayList<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void appliesALogToABackup() throws Exception {
        appliesALogToABackupIn(EtcdBinaries.V3_5);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void appliesALogToABackupIn(String version) throws Exception {
        startRestored(1, version);
        program().scriptSucceeds("snapshot save --compress");
        long before = write("after-backup");
        cluster.close();
        Files.write(member("etcd1", "snap/db"), new byte[20_000]);

        Path snapshots = home.resolve("clusters/lab/snapshots");
        Files.move(snapshots, home.resolve("aside"));
        assertThat(program().runScript("recover").output())
                .contains("cannot be replayed: no snapshot was found to apply them to", "unknown")
                .doesNotContain("0–");
        Files.move(home.resolve("aside"), snapshots);

        followAdvice("which regains 20 write requests after revision " + (before - 20));

        if (!version.equals(EtcdBinaries.V3_4)) {
            assertThat(write("afterwards") - 20).isBetween(before + 1_000_000_000, before + 1_000_000_100);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_6})
    void appliesALogToTheDatabaseOfAnotherMember(String version) throws Exception {
        startRestored(3, version);
        cluster.host("etcd3").services().stop("etcd");
        write("without-etcd3");
        cluster.close();
        Files.delete(member("etcd1", "snap/db"));
        cluster.host("etcd2").files().delete(member("etcd2", ""));

        followAdvice("on top of the database of etcd3");
    }

    private void startRestored(int members, String version) throws Exception {
        cluster = LocalCluster.of(home, members).running(version);
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes");
        write("before-restore");
        program()
                .scriptSucceeds(
                        "snapshot save first.db; recover restore first.db --yes".replace("first", home + "/first"));
        write("after-restore");
    }

    /** Returns the last revision. */
    private long write(String prefix) throws Exception {
        long revision = 0;
        try (var client = new IndependentClient(cluster.settings())) {
            for (int i = 0; i < 20; i++) {
                keys.add(prefix + "-" + i);
                revision = client.put(keys.getLast(), "v").getRevision();
            }
        }
        return revision;
    }

    private Path member(String name, String path) {
        return cluster.host(name).root().resolve("var/lib/etcd/member").resolve(path);
    }

    private void followAdvice(String source) {
        assertThat(program().runScript("recover").output())
                .contains(
                        "do: recover force-new-cluster",
                        "creates a new cluster from the data of etcd1, using only its log",
                        source)
                .doesNotContain("data lost");

        program().scriptSucceeds("recover force-new-cluster --yes; recover");

        assertThat(cluster.missing(keys)).isEmpty();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
