package dev.quorate.change.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script that saves a snapshot on a host, with stand-ins for etcd's programs. */
class HostSnapshotTest {

    private static final byte[] DATABASE = new byte[4096];

    @TempDir
    private Path directory;

    private Path served;
    private Path saved;

    @BeforeEach
    void serveASnapshot() throws IOException {
        saved = directory.resolve("backups/prod/before.db");
        served = Files.write(directory.resolve("served"), DATABASE);
        Files.write(served, Sha256.digest().digest(DATABASE), StandardOpenOption.APPEND);
        program("etcdctl", "if [ $1 = get ]; then echo '\"ClusterID\" : 7'; else cat " + served + " >$3; fi");
        program("etcdutl", "echo '\"Revision\" : 9'");
    }

    @Test
    void keepsAVerifiedSnapshotPrivate() throws Exception {
        save(7, DATABASE.length).orThrow();

        assertThat(saved).hasSameBinaryContentAs(served);
        assertThat(Files.getPosixFilePermissions(saved)).isEqualTo(PrivateFiles.PERMISSIONS);
    }

    @Test
    void keepsNothingWithAWrongChecksum() throws Exception {
        Files.write(served, new byte[] {1}, StandardOpenOption.WRITE);

        assertRefused(save(7, DATABASE.length), "SHA-256");
        assertThat(saved.getParent()).isEmptyDirectory();
    }

    @Test
    void keepsNothingWithDamagedPages() throws Exception {
        program("etcdutl", "exit 1");

        assertRefused(save(7, DATABASE.length), "not verified");
    }

    @Test
    void refusesAnotherClusterAndADiskWithoutRoom() throws Exception {
        assertRefused(save(8, DATABASE.length), "another cluster");
        assertRefused(save(7, 1L << 60), "are free");
    }

    private void assertRefused(CommandResult result, String reason) {
        assertThat(result.succeeded()).isFalse();
        assertThat(result.errorText()).contains(reason);
        assertThat(saved).doesNotExist();
    }

    private CommandResult save(long cluster, long size) throws InterruptedException {
        return new LocalHost("etcd1", new Supervisor(Map.of(), Sleeper.real()))
                .run(HostSnapshot.SAVE.changes(saved, cluster, size, directory, ""));
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
