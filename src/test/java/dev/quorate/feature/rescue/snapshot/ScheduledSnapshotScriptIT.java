package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that a timer runs, with a real etcd, and a directory that rclone takes for the bucket. */
class ScheduledSnapshotScriptIT {

    @TempDir
    Path directory;

    @Test
    void snapshotsOfAnEmptiedClusterPushNoGoodOnesOutUntilItIsRestored() throws Exception {
        Tools.require("rclone");
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            writeSettings(etcd);
            // The cluster has the revision 1. These were saved before, and its revision has since passed theirs.
            saved("saved", 4, 0);
            saved("saved", 3, 1);
            saved("bucket", 2, 1);
            saved("bucket", 1, 1);
            saved("saved", 5, 0);
            saved("saved", 6, 1);

            assertThat(run()).contains("keeping " + name(4) + " and all older snapshots");
            assertThat(days("saved")).containsExactly(3, 4);
            assertThat(days("bucket")).containsExactly(1, 2, 3, 4);

            Path newest;
            try (Stream<Path> files = Files.list(directory.resolve("saved"))) {
                newest = files.filter(file -> file.toString().endsWith(".db"))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
            }
            etcd.restoreRaised(newest, 3_000_000_000L);
            Waits.await("a later name")
                    .until(() -> Files.getLastModifiedTime(newest)
                            .toInstant()
                            .plusSeconds(1)
                            .isBefore(Instant.now()));
            run();

            assertThat(days("saved")).isEmpty();
            assertThat(days("bucket")).isEmpty();
            assertThat(new LocalStorage(directory.resolve("bucket")).snapshots())
                    .extracting(StoredSnapshot::revision)
                    .singleElement()
                    .matches(revision -> revision >= 3_000_000_000L);
        }
    }

    @Test
    void keepsTheSnapshotFromBeforeALossThatTheRevisionDoesNotShow() throws Exception {
        Tools.require("rclone");
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            saveAfterWrites(etcd, "a", "b");
            saveAfterWrites(etcd, "a", "c");
        }
        try (EtcdCluster emptied = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            saveAfterWrites(emptied, "x", "a", "b", "c", "y");
            saveAfterWrites(emptied, "z");
        }

        for (String destination : List.of("saved", "bucket")) {
            assertThat(new LocalStorage(directory.resolve(destination)).newestFirst())
                    .extracting(StoredSnapshot::revision)
                    .containsExactly(7L, 5L);
        }
    }

    private void saveAfterWrites(EtcdCluster etcd, String... keys) throws IOException {
        Program program = new Program(directory.resolve("home")).withTrailingOptions(etcd.etcdctlFlags());
        Stream.of(keys).forEach(key -> program.succeeds("put", key, "value"));
        writeSettings(etcd);
        long second = Instant.now().getEpochSecond();
        Waits.await("a later name").until(() -> Instant.now().getEpochSecond() > second);
        run();
    }

    private void writeSettings(EtcdCluster etcd) throws IOException {
        Files.writeString(directory.resolve("settings"), """
                directory=%1$s/saved upload=:local:%1$s/bucket keep=1 keep_uploaded=1 within=0 cluster=prod member=etcd1
                programs=%2$s endpoint=http://%3$s
                connected() { "$@" --endpoints "$endpoint"; }
                """.formatted(
                        directory,
                        EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent(),
                        etcd.server(0).authority()));
    }

    private String run() {
        Path script = Path.of("src/main/resources/dev/quorate/adapter/remote/scripts/scheduled-snapshot.sh")
                .toAbsolutePath();
        return Shell.run(
                directory, List.of("sh", script.toString(), directory.toString(), directory + "/state/result"));
    }

    private static String name(int day) {
        return "prod-etcd1-2020010%dT000000Z.db".formatted(day);
    }

    private void saved(String destination, int day, long revision) throws IOException {
        Path file = Files.createDirectories(directory.resolve(destination)).resolve(name(day));
        Files.writeString(file, "");
        Files.writeString(
                SnapshotDirectory.manifest(file),
                "{\"saved\":\"2020-01-01T00:00:00Z\",\"revision\":%d}".formatted(revision));
    }

    private List<Integer> days(String destination) {
        return IntStream.range(1, 10)
                .boxed()
                .filter(day -> Files.exists(directory.resolve(destination).resolve(name(day))))
                .toList();
    }
}
