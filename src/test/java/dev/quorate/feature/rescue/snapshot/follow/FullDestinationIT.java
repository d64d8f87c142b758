package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.Program;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup agent whose directory is on a file system that runs full. It needs root to mount one. */
@Tag("hosts")
class FullDestinationIT {

    private static final int DISK_SIZE = 2 << 20;
    private static final String FULL = "No space left on device";

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private EtcdCluster etcd;
    private Path disk;
    private Path destination;

    @BeforeEach
    void mount() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        disk = Files.createDirectory(directory.resolve("disk"));
        Shell.run(directory, List.of("mount", "-t", "tmpfs", "-o", "size=" + DISK_SIZE, "small", disk.toString()));
        destination = disk.resolve("place");
    }

    @AfterEach
    void unmount() {
        etcd.close();
        Shell.run(directory, List.of("umount", "--lazy", disk.toString()));
    }

    @Test
    void goesOnWithoutAGapAfterAWriteWasCutShort() throws Exception {
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("before"));
            Path filler = fill();
            put("cut short");
            agent.awaitNote(FULL);
            put("meanwhile");
            assertThat(program()
                            .run("snapshot", "drill", destination.toString())
                            .output())
                    .contains("passed", "revision 2");
            Files.delete(filler);

            agent.awaitRevision(put("after"));

            assertThat(agent.stop()).doesNotContain("gap");
        }
        assertThat(program().run("snapshot", "verify", destination.toString()).output())
                .hasLineCount(1)
                .contains("1 to 5");
        assertThat(program().run("snapshot", "drill", destination.toString()).output())
                .contains("passed", "revision 5");
    }

    @Test
    void showsTheGapOfACompactionThatCameWhileItWasFull() throws Exception {
        try (RunningBackupAgent agent = agent()) {
            agent.awaitRevision(put("before"));
            Path filler = fill();
            put("cut short");
            agent.awaitNote(FULL);
            put("lost");
            program().run("compaction", Long.toString(put("compacted")));
            agent.awaitNote("gap");
            Files.delete(filler);

            agent.awaitRevision(put("after"));
        }
        assertThat(program().run("snapshot", "list", destination.toString()).output())
                .containsSubsequence("revisions 1 to 2", "gap: revisions up to 5 were compacted", " to 6");
    }

    @Test
    void refusesToBeginAndLeavesNoBackup() throws Exception {
        fill();

        Program.Result result = program().run("snapshot", "follow", destination.toString());

        assertThat(result.status()).isNotZero();
        assertThat(String.join("\n", result.error())).contains(destination.toString(), FULL);
        assertThat(destination).isDirectoryNotContaining(file -> !file.endsWith(".follower"));
    }

    private Path fill() {
        Path filler = disk.resolve("filler");
        assertThatIOException().isThrownBy(() -> Files.write(filler, new byte[DISK_SIZE + 1]));
        return filler;
    }

    /** The value does not fit into what is left of a file's last block. */
    private long put(String key) throws Exception {
        byte[] value = new byte[100_000];
        random.nextBytes(value);
        try (IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            return client.put(key, Base64.getEncoder().encodeToString(value)).getRevision();
        }
    }

    private RunningBackupAgent agent() {
        return new RunningBackupAgent(directory.resolve("home"), new LocalStorage(destination), etcd.etcdctlFlags());
    }

    private Program program() {
        return RunningBackupAgent.program(directory.resolve("home")).withTrailingOptions(etcd.etcdctlFlags());
    }
}
