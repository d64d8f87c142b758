package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ChangeFileName;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFileReader;
import dev.quorate.format.changes.ChangeFrames;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.ByteSequence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup agent saves only what the cluster really had, and notices if it cannot. */
class BackupHistoryIT {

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
    void findsAnotherHistoryThatEndsWithTheSameDeletion() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            put("a", "first history");
            put("lock", "held");
            run("del", "lock");
            agent.awaitRevision(4);
        }
        restartWithoutData();
        put("a", "second history");
        put("lock", "held");
        run("del", "lock");

        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("b", "2"));
            assertThat(agent.stop()).contains("the cluster's history differs from the backup at revision 4");
        }

        assertThat(run("snapshot", "get", destination.toString(), "a", "--rev=5")
                        .output())
                .isEqualTo("a\nsecond history\n");
    }

    @Test
    void findsAnotherHistoryAfterAShortInterruptionOfARunningAgent() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            put("a", "first history");
            put("lock", "held");
            run("del", "lock");
            agent.awaitRevision(4);
            Path away = Files.move(destination, directory.resolve("away"));
            agent.awaitNote("changes are not being saved");

            restartWithoutData();
            put("a", "second history");
            put("lock", "held");
            run("del", "lock");
            Files.move(away, destination);

            agent.awaitRevision(put("b", "2"));
            assertThat(agent.stop()).contains("the cluster's history differs from the backup at revision 4");
        }
    }

    @Test
    void beginsANewSeriesIfItsClockIsBehindTheBackup() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("key", "good"));
        }
        Instant later = Instant.now().plus(Duration.ofMinutes(10));
        appendHeartbeat(later);
        put("key", "bad");

        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(3);
            assertThat(agent.stop()).contains("gap: the clock of the backup agent was set back");
        }

        assertThat(run("snapshot", "get", destination.toString(), "key", "--rev=3")
                        .output())
                .isEqualTo("key\nbad\n");
    }

    @Test
    void copiesALongBacklogFromASnapshotAndAsksForItsLeases() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).with("--unsafe-no-fsync").start();
        agent().close();
        long last;
        try (IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            long lease =
                    client.call(jetcd -> jetcd.getLeaseClient().grant(7_000)).getID();
            run("put", "leased", "1", "--lease=" + Long.toHexString(lease));
            for (int round = 0; round < 20; round++) {
                ByteSequence key = ByteSequence.from("key" + round, StandardCharsets.UTF_8);
                client.call(jetcd -> CompletableFuture.allOf(
                                Stream.generate(() -> jetcd.getKVClient().put(key, key))
                                        .limit(251)
                                        .toArray(CompletableFuture<?>[]::new))
                        .thenApply(_ -> key));
            }
            run("del", "key0");
            last = client.put("last", "1").getRevision();
        }

        try (RunningBackupAgent agent = agent("--every=1s", "--keep=1000")) {
            Waits.await("a check").until(() -> !files("-r" + last + "-.*passed").isEmpty());
            assertThat(agent.stop())
                    .contains("from the history in a temporary snapshot")
                    .doesNotContain("warning");
        }

        assertThat(run("snapshot", "verify", destination.toString()).output())
                .hasLineCount(1)
                .contains("1 to " + last);
        Map<Long, Long> leases = new HashMap<>();
        for (Path file : files("changes")) {
            ChangeFileReader.read(
                    file, file.getFileName().toString(), Optional.of(batch -> leases.putAll(batch.leases())));
        }
        assertThat(leases.values()).containsExactly(7_000L);
    }

    @Test
    void compressedBackupsAreCheckedListedAndRestoredFromTheDestinationAlone() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent("--every=1s", "--keep=1000", "--compress")) {
            put("key", "good");
            agent.awaitRevision(put("key", "bad"));
            Waits.await("a check").until(() -> !files("-r3-.*db.gz.passed").isEmpty());
        }
        Path saved = Files.createDirectory(directory.resolve("saved"));
        assertThat(run("snapshot", "save", saved.resolve("one").toString(), "--compress")
                        .output())
                .contains("one.gz");
        Program elsewhere = new Program(directory.resolve("another home"));
        Path data = directory.resolve("restored");

        Program.Result restored =
                elsewhere.run("snapshot", "restore", destination.toString(), "--rev=2", "--data-dir=" + data);

        assertThat(restored.status()).as("%s", restored).isZero();
        assertThat(elsewhere
                        .run("snapshot", "get", data.resolve("member/snap/db").toString(), "key")
                        .output())
                .isEqualTo("key\ngood\n");
        assertThat(elsewhere.run("snapshot", "list", saved.toString()).output())
                .startsWith("one.gz, ")
                .doesNotContain("no manifest");
        assertThat(elsewhere
                        .run("snapshot", "drill", saved.resolve("one.gz").toString())
                        .output())
                .contains("passed", "revision 3");
    }

    /** Adds the change file that an agent would have written while its clock was ahead. */
    private void appendHeartbeat(Instant time) throws Exception {
        try (BackupDestination opened =
                new BackupDestination(new LocalStorage(destination), new StateDirectory(directory.resolve("home")))) {
            SeriesEnd end = opened.end().orElseThrow();
            BackupPosition last = end.position();
            String name = new ChangeFileName(opened.newest().orElseThrow().id(), 2, last.revision(), time).text();
            var position = new BackupPosition(last.revision(), time, last.fingerprint(), last.access());
            Files.write(
                    destination.resolve(name),
                    ChangeFrames.beginning(new ChangeHeader(
                            name,
                            end.header().cluster(),
                            end.header().clusterId(),
                            end.header().agent(),
                            "",
                            "")));
            Files.write(
                    destination.resolve(name),
                    ChangeFrames.batch(new ChangeBatch(position, List.of(), Map.of())),
                    StandardOpenOption.APPEND);
        }
    }

    @Test
    void checksEachSnapshotAgainstTheChangesAndFailsStatusAfterAMismatch() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        try (RunningBackupAgent agent = agent("--every=1s", "--keep=1000")) {
            run("lease", "grant", "600");
            put("a", "1");
            put("b", "2");
            run("del", "a");
            run("compaction", "4");
            agent.awaitRevision(put("b", "the first value"));
            Waits.await("a check").until(() -> files("-r5-.*passed").size() > 1);
            assertThat(agent.stop()).doesNotContain("warning");
        }
        assertThat(run("snapshot", "verify", destination.toString()).error())
                .anyMatch(line -> line.matches("self-check: (\\d+) of \\1 later.*"));

        // Without its result, the next agent checks the newest snapshot again.
        Path snapshot = files("\\.db").getLast();
        Files.deleteIfExists(Path.of(snapshot + ".passed"));
        changeValue(files("\\.db").get(files("\\.db").size() - 2));
        try (RunningBackupAgent agent = agent()) {
            agent.awaitNote("warning: self-check failed: " + snapshot.getFileName());
            Waits.await("the record of the check").until(() -> !files("failed").isEmpty());
            Program.Result status = run("status");
            assertThat(status.status()).isEqualTo(1);
            assertThat(status.output()).contains("differs from the previous snapshot plus the saved changes");
        }
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> files = Files.list(destination)) {
            return files.filter(file -> file.toString().matches(".*" + ending))
                    .sorted()
                    .toList();
        }
    }

    /** Changes a value in a snapshot and corrects its SHA-256, as if a damaged member had sent it. */
    private static void changeValue(Path snapshot) throws IOException {
        String content =
                Files.readString(snapshot, StandardCharsets.ISO_8859_1).replace("the first value", "the other value");
        byte[] database = content.substring(0, content.length() - 32).getBytes(StandardCharsets.ISO_8859_1);
        Files.write(snapshot, database);
        byte[] digest = Sha256.digest().digest(database);
        Files.write(snapshot, digest, StandardOpenOption.APPEND);
        Path manifest = SnapshotDirectory.manifest(snapshot);
        Files.writeString(
                manifest,
                Files.readString(manifest)
                        .replaceFirst("\\p{XDigit}{64}", HexFormat.of().formatHex(digest)));
    }

    private void restartWithoutData() throws Exception {
        etcd.server(0).kill();
        Files.move(etcd.server(0).dataDirectory(), directory.resolve("old data"));
        etcd.server(0).start();
        etcd.awaitHealthy();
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

    private Program.Result run(String... words) {
        return RunningBackupAgent.program(directory.resolve("home"))
                .run(Stream.concat(Stream.of(words), etcd.etcdctlFlags().stream())
                        .toArray(String[]::new));
    }
}
