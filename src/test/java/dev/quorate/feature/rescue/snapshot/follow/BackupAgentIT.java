package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.snapshot.SnapshotContents;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code snapshot follow} survives, and what it says about it. */
class BackupAgentIT {

    @TempDir
    Path directory;

    private EtcdCluster etcd;
    private Path destination;

    @BeforeEach
    void chooseDestination() {
        destination = directory.resolve("place");
    }

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Test
    void continuesItsSeriesUnlessRevisionsWereCompactedMeanwhile() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("a", "1"));
            assertThat(program()
                            .run("snapshot", "follow", destination.toString())
                            .error()
                            .getFirst())
                    .contains("another backup agent is writing to " + destination);
            assertThat(program().run("status").output())
                    .containsPattern("continuous backup in \\S+: last updated \\d+s ago, at revision 2");
            assertThat(agent.stop()).contains("stopped after revision 2", "snapshot follow --forget " + destination);
        }
        assertThat(program().run("status").status()).isEqualTo(1);
        assertThat(program().run("doctor", "--period=1ms").output())
                .contains("blocker: continuous backup in " + destination + ": the backup agent was stopped");
        Path away = Files.move(destination, destination.resolveSibling("away"));
        assertThat(program().run("doctor", "--period=1ms").output())
                .contains("cannot be checked")
                .doesNotContain("no-backup");
        Files.move(away, destination);
        program().run("snapshot", "follow", "--forget", destination.toString());
        program().succeeds("status");
        put("b", "2");
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(3);
            assertThat(agent.stop()).doesNotContain("gap", "saved a snapshot");
        }
        put("c", "3");
        Instant inGap = Instant.now();
        program().run("compaction", Long.toString(put("d", "4")));

        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("e", "5"));
            assertThat(agent.stop()).contains("the backup has a gap: revisions up to 5 were compacted");
        }

        assertThat(program().run("snapshot", "list", destination.toString()).output())
                .containsSubsequence("revisions 1 to 3", "gap: revisions up to 5 were compacted", "revisions 5 to 6");
        assertThat(program()
                        .run("snapshot", "drill", destination.toString(), "--at", inGap.toString())
                        .error()
                        .getFirst())
                .containsSubsequence("has a gap at", "revision 3", "revision 5");
        assertThat(program().run("snapshot", "drill", destination.toString()).output())
                .contains("restored, 5, ", "passed", "revision 6");
        try (Stream<Path> files = Files.list(destination)) {
            assertThat(files)
                    .allSatisfy(file ->
                            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PrivateFiles.PERMISSIONS));
        }
    }

    @Test
    void outlastsAnAbsentPlaceAndARestartOfTheCluster() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("a", "1"));

            Path away = Files.move(destination, directory.resolve("away"));
            put("b", "2");
            etcd.server(0).kill();
            etcd.server(0).start();
            etcd.awaitHealthy();
            put("c", "3");
            agent.awaitNote("changes are not being saved");
            assertThat(destination).doesNotExist();
            Files.move(away, destination);

            agent.awaitRevision(put("d", "4"));
            assertThat(agent.stop())
                    .contains("warning: changes are not being saved")
                    .doesNotContain("gap");
        }
        assertThat(program().run("snapshot", "verify", destination.toString()).output())
                .hasLineCount(1)
                .contains("1 to 5");
    }

    @Test
    void reportsThatThePlaceHasBecomeEmpty() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            Files.move(destination, directory.resolve("unmounted"));
            Files.createDirectory(destination);

            agent.awaitRevision(put("a", "1"));

            assertThat(agent.stop()).contains("gap: the earlier files have disappeared");
        }
    }

    @Test
    void beginsANewSeriesForAnotherHistoryOfTheSameCluster() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("a", "first history"));
        }
        etcd.server(0).kill();
        Files.move(etcd.server(0).dataDirectory(), directory.resolve("old data"));
        etcd.server(0).start();
        etcd.awaitHealthy();
        put("a", "second history");
        put("b", "2");

        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(3);
            assertThat(agent.stop()).contains("the cluster's history differs from the backup at revision 2");
        }
    }

    @Tag("long")
    @Test
    void outlastsAChangeOfLeaderAndExpiredTokensAndSavesNewUsers() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .members(3)
                .with("--auth-token-ttl=1", "--bcrypt-cost=4")
                .start();
        program().run("user", "add", "root:secret");
        program().run("user", "grant-role", "root", "root");
        program().succeeds("auth", "enable");
        String login = "--user=root:secret";
        try (RunningBackupAgent agent = agent(login)) {
            for (int member = 0; member < 3; member++) {
                etcd.server(member).kill();
                Waits.await("a write")
                        .until(() -> program().run("put", "key", "value", login).status() == 0);
                etcd.server(member).start();
                etcd.server(member).awaitHealthy();
            }
            program().run("user", "add", "later:secret", login);
            Waits.await("a snapshot with the new user").until(() -> {
                try (BackupDestination opened = agent.open()) {
                    return SnapshotContents.of(opened.snapshot(opened.latest()).file())
                                    .cluster()
                                    .users()
                                    .size()
                            == 2;
                }
            });
            assertThat(agent.stop()).doesNotContain("gap");
        }
        assertThat(program().run("snapshot", "verify", destination.toString()).output())
                .hasLineCount(1);
        assertThat(program().run("snapshot", "drill", destination.toString()).output())
                .contains("restored, 1, ", "passed");
    }

    @Test
    void stopsWhenItsLastWriteFails() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            Files.move(destination, destination.resolveSibling("away"));
            Files.createFile(destination);

            assertThat(agent.interrupt().status()).isNotZero();
        }
    }

    private RunningBackupAgent agent(String... more) {
        return new RunningBackupAgent(
                directory.resolve("home"),
                new LocalStorage(destination),
                Stream.concat(etcd.etcdctlFlags().stream(), Stream.of(more)).toList());
    }

    private long put(String key, String value) throws Exception {
        try (IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            return client.put(key, value).getRevision();
        }
    }

    private Program program() {
        return RunningBackupAgent.program(directory.resolve("home")).withTrailingOptions(etcd.etcdctlFlags());
    }
}
