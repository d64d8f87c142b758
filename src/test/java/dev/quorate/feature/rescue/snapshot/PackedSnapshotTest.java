package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.backup.destination.WrittenDestination;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotUnpacker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots that the usual programs have compressed or archived. */
class PackedSnapshotTest {
    @TempDir
    Path directory;

    @BeforeEach
    void write() throws Exception {
        Path snapshot = new WrittenDestination(directory).snapshot(5);
        Files.move(snapshot, directory.resolve("backup.db"));
        Files.writeString(directory.resolve("notes.txt"), "not a snapshot");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gzip -c backup.db",
                "zstd -c backup.db",
                "zip -q - backup.db",
                "zip -q0 - notes.txt backup.db",
                "tar -cf - notes.txt backup.db",
                "tar -czf - backup.db notes.txt",
                "tar -cf - backup.db | zstd"
            })
    void commandsReadThemAndLeaveNoCopy(String packing) throws Exception {
        String packed = pack(packing).toString();
        String plain = directory.resolve("backup.db").toString();

        assertThat(run("snapshot", "verify", packed).output()).startsWith(packed + " is intact: revision 5");
        assertThat(run("snapshot", "get", packed, "key3").output()).isEqualTo("key3\nvalue\n");
        for (String command : List.of("status", "hashkv", "inspect", "ls")) {
            assertThat(run("snapshot", command, packed).output())
                    .isNotEmpty()
                    .isEqualTo(run("snapshot", command, plain).output());
        }
        assertThat(run("snapshot", "diff", packed, packed).status()).isZero();
        assertThat(run("snapshot", "copy", packed, directory.resolve("copies").toString())
                        .status())
                .isZero();
        assertThat(directory.resolve("home/tmp")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "gzip -c notes.txt, does not contain an etcd snapshot",
        "cp backup.db other.db; tar -cf - backup.db other.db, contains more than one snapshot",
        "gzip -c backup.db | head -c -6, cannot unpack",
        "zstd -c backup.db | head -c -20, cannot unpack",
        "zip -q - backup.db | head -c 200, cannot unpack",
        "head -c -32 backup.db | gzip, has no SHA-256",
    })
    void aBadFileGetsAnErrorThatNamesIt(String packing, String error) throws Exception {
        String packed = pack(packing).toString();

        Program.Result result = run("snapshot", "verify", packed);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.error().getFirst()).contains(packed, error);
        assertThat(directory.resolve("home/tmp")).isEmptyDirectory();
    }

    @Test
    void otherFilesOfAnArchiveCountTowardTheLimit() throws Exception {
        SnapshotFile packed = new SnapshotFile(pack("head -c 2000000 /dev/zero >zeros; tar -czf - zeros backup.db"));

        assertThatThrownBy(() -> SnapshotUnpacker.unpack(packed, Packing.GZIP, directory.resolve("out"), 1_000_000))
                .hasMessageContaining("larger than the limit");
    }

    @Test
    void copyWritesAPointOfAContinuousBackupAsAPlainSnapshot() throws Exception {
        Path backup = Files.createDirectory(directory.resolve("continuous"));
        WrittenDestination written = new WrittenDestination(backup);
        written.snapshot(1);
        written.changes(1, 1, 10, false);
        Path file = directory.resolve("point.db");

        assertThat(run(
                                "snapshot",
                                "copy",
                                backup.toString(),
                                file.toString(),
                                "--at",
                                WrittenDestination.time(4).plusSeconds(30).toString())
                        .status())
                .isZero();
        assertThat(run(
                                "snapshot",
                                "copy",
                                backup.toString(),
                                directory.resolve("latest").toString())
                        .output())
                .startsWith("revision-10-");

        assertThat(new SnapshotFile(file).inspect().status().liveKeys()).isEqualTo(3);
        assertThat(StoredSnapshot.of(file).saved())
                .isEqualTo(WrittenDestination.time(4).plusSeconds(30));
        assertThat(run("snapshot", "copy", backup.toString(), file.toString(), "--rev=5")
                        .error())
                .anyMatch(line -> line.contains("exists with different content"));
        assertThat(run("snapshot", "copy", file.toString(), directory.toString(), "--rev=2")
                        .error()
                        .getFirst())
                .contains("--at and --rev require a continuous backup");
    }

    private Path pack(String command) throws Exception {
        Path packed = directory.resolve("packed");
        Process pack = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectOutput(packed.toFile())
                .start();
        Assumptions.assumeTrue(pack.waitFor() == 0 && Files.size(packed) > 0, "a program is missing for: " + command);
        return packed;
    }

    private Program.Result run(String... words) {
        return new Program(directory.resolve("home")).run(words);
    }
}
