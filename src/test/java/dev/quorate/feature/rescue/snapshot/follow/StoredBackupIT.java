package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import io.etcd.jetcd.ByteSequence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backup that commit cf8bd1d9 wrote of an etcd with default settings. It has snapshots of revisions 3 and 6. Revision 7 puts
 * {@code /c}, and revision 8 deletes {@code /a}.
 */
class StoredBackupIT {
    private static final Path STORED = Path.of("src/test/resources/dev/quorate/backup/destination/cf8bd1d9");

    @TempDir
    Path directory;

    private Path backup;

    @BeforeEach
    void copy() throws IOException {
        backup = Files.createDirectory(directory.resolve("backup"));
        try (Stream<Path> files = Files.list(STORED)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void verifiesRestoresAndContinues() throws Exception {
        Program.Result verified = program().run("snapshot", "verify", backup.toString());
        assertThat(verified.output()).hasLineCount(1).contains("3 to 8");
        assertThat(verified.error()).anyMatch(line -> line.startsWith("self-check: 1 of 1"));
        assertThat(program()
                        .run("snapshot", "get", backup.toString(), "/", "--prefix", "--rev=5")
                        .output())
                .isEqualTo("/a\n2\n/b\n1\n/leased\n1\n");

        try (EtcdCluster etcd = restored(secondSnapshot(), "etcd-cluster");
                IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            client.put("/c", "1");
            client.call(jetcd -> jetcd.getKVClient().delete(ByteSequence.from("/a", StandardCharsets.UTF_8)));
            try (RunningBackupAgent agent = agent(etcd, "--name=prod")) {
                agent.awaitRevision(client.put("/d", "1").getRevision());
                assertThat(agent.stop())
                        .contains("with quorate development (commit unknown)")
                        .doesNotContain("warning");
            }
        }

        Program.Result continued = program().run("snapshot", "verify", backup.toString());
        assertThat(continued.status()).isZero();
        assertThat(continued.output()).hasLineCount(1).contains("3 to 9");
    }

    @Test
    void acceptsARestoredSuccessorButNoOtherCluster() throws Exception {
        try (EtcdCluster other = EtcdCluster.of(EtcdBinaries.V3_5).start();
                IndependentClient client = new IndependentClient(other.longTimeoutSettings())) {
            client.put("/a", "of another cluster");
            assertRefused(other, "--name=prod");
        }
        try (EtcdCluster successor = restored(secondSnapshot(), "recovered")) {
            assertRefused(successor, "--name=staging");
            try (RunningBackupAgent agent = agent(successor, "--name=prod")) {
                assertThat(agent.stop()).contains("gap: the cluster ID changed");
            }
        }
    }

    private void assertRefused(EtcdCluster etcd, String name) {
        Set<String> before = new HashSet<>(new LocalStorage(backup).names());
        before.add(".follower");
        var result = new CompletableFuture<Program.Result>();
        Thread agent = Daemons.start(
                "refused",
                () -> result.complete(program()
                        .run(Stream.concat(
                                        Stream.of("snapshot", "follow", backup.toString(), name),
                                        etcd.etcdctlFlags().stream())
                                .toArray(String[]::new))));
        try {
            Waits.await("a refusal")
                    .until(() -> result.isDone() || !before.containsAll(new LocalStorage(backup).names()));
        } finally {
            agent.interrupt();
        }

        assertThat(new LocalStorage(backup).names()).isEqualTo(before);
        assertThat(result.join().status()).isEqualTo(1);
        assertThat(result.join().error().getFirst())
                .contains("contains the backup of prod (cluster ID cdf818194e3a8c32)");
    }

    private Path secondSnapshot() {
        return new LocalStorage(backup)
                .snapshots().stream()
                        .filter(snapshot -> snapshot.revision() == 6)
                        .findFirst()
                        .orElseThrow()
                        .file();
    }

    /** With etcdutl's default member and token, the cluster has the ID of the one in the backup. */
    private static EtcdCluster restored(Path snapshot, String token) {
        return EtcdCluster.of(EtcdBinaries.V3_5)
                .before(cluster -> Shell.run(
                        cluster.directory(),
                        List.of(
                                EtcdBinaries.etcdutl(EtcdBinaries.V3_5).toString(),
                                "snapshot",
                                "restore",
                                snapshot.toString(),
                                "--initial-cluster-token=" + token,
                                "--data-dir=" + cluster.server(0).dataDirectory())))
                .start();
    }

    private RunningBackupAgent agent(EtcdCluster etcd, String name) {
        return new RunningBackupAgent(
                directory.resolve("home"),
                new LocalStorage(backup),
                Stream.concat(etcd.etcdctlFlags().stream(), Stream.of(name)).toList());
    }

    private Program program() {
        return RunningBackupAgent.program(directory.resolve("home"));
    }
}
