package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.S3Server;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills all members and the backup agent at once, at 500 writes a second, and counts what the backup lacks. */
@Tag("long")
class TotalLossIT {

    private static final int WRITERS = 20;
    private static final Duration INTERVAL = Duration.ofMillis(40);

    @TempDir
    Path home;

    @Test
    void losesAtMostTwoSecondsFromADirectory() throws Exception {
        lose("a directory", copy().toString(), () -> {}, Duration.ofSeconds(2));
    }

    @Test
    void losesAtMostFifteenSecondsFromS3() throws Exception {
        try (S3Server s3 = new S3Server(home)) {
            lose(
                    "S3",
                    "rclone:s3:backups/prod",
                    () -> s3.rclone("copy", "s3:backups/prod", copy().toString()),
                    Duration.ofSeconds(15));
        }
    }

    private Path copy() {
        return home.resolve("place");
    }

    /** @param fetch brings the files of {@code destination} to {@link #copy} */
    private void lose(String kind, String destination, Runnable fetch, Duration bound) throws Exception {
        BuiltProgram program = new BuiltProgram(home);
        List<SteadyWriter> writers = new ArrayList<>();
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
                BackupAgentProcess agent = new BackupAgentProcess(program, etcd, destination)) {
            for (int number = 0; number < WRITERS; number++) {
                writers.add(new SteadyWriter(etcd.settings(), "load/" + number + "/", INTERVAL));
            }
            long start = System.nanoTime();
            long first = revision(etcd);
            Waits.await("10,000 writes")
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> revision(etcd) > first + 10_000);
            long perSecond = (revision(etcd) - first) * 1_000_000_000 / (System.nanoTime() - start);
            long memory = agent.maxMemory();

            agent.kill();
            etcd.servers().parallelStream().forEach(EtcdServer::kill);

            fetch.run();
            long lost = lost(writers);
            Duration time = Duration.ofMillis(lost * 1000 / perSecond);
            System.out.printf(
                    "%s: %d writes/s, %d lost, %d ms, %d MB%n",
                    kind, perSecond, lost, time.toMillis(), memory / 1_000_000);
            TimeBounds.measure("writes missing from " + kind + " after all is killed", time, bound);
            assertThat(lost).as("writes that the backup lacks").isLessThan(9_500);
            assertThat(memory).isLessThan(200_000_000);
        } finally {
            writers.forEach(SteadyWriter::close);
        }
    }

    /** The number of acknowledged writes that are not saved. Of each writer, only its last ones may be. */
    private long lost(List<SteadyWriter> writers) throws Exception {
        List<List<String>> acknowledged =
                writers.parallelStream().map(SteadyWriter::end).toList();
        Set<String> saved = new HashSet<>();
        try (BackupDestination destination = new BackupDestination(new LocalStorage(copy()), new StateDirectory(home));
                SnapshotKeys keys = SnapshotKeys.open(
                        destination.snapshot(destination.latest()).file(), KeyRange.all())) {
            keys.names().forEach(stored -> saved.add(stored.key().text()));
        }
        assertThat(saved).isNotEmpty();
        long lost = 0;
        for (List<String> keys : acknowledged) {
            List<String> missing = keys.stream().dropWhile(saved::contains).toList();
            assertThat(missing).noneMatch(saved::contains);
            lost += missing.size();
        }
        return lost;
    }

    private static long revision(EtcdCluster etcd) {
        List<String> command = new ArrayList<>(List.of(
                EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(),
                "get",
                "key",
                "-w",
                "fields",
                "--command-timeout=20s"));
        command.addAll(etcd.etcdctlFlags());
        return Long.parseLong(Shell.run(etcd.directory(), command).replaceFirst("(?s).*\"Revision\" : (\\d+).*", "$1"));
    }
}
