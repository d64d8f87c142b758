package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.WrittenDestination;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies snapshots with the real rclone. Its backend for local files stands in for a bucket. */
class RcloneStorageIT {

    private final Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));

    @TempDir
    Path directory;

    @Test
    void copiesListsAndDeletesSnapshotsWithTheirManifests() throws Exception {
        Tools.require("rclone");
        StateDirectory stateDirectory = new StateDirectory(directory.resolve("home"));
        SnapshotStorage bucket =
                new RcloneStorage(here, ":local:" + directory.resolve("bucket"), stateDirectory, Map.of());
        Path file = Files.write(directory.resolve("a [1].db"), TinyDatabase.snapshot());
        Files.writeString(
                SnapshotDirectory.manifest(file),
                "{\"saved\":\"2026-01-01T00:00:00Z\",\"cluster\":\"prod\",\"size\":%d,\"sha256\":\"%s\"}"
                        .formatted(Files.size(file), new SnapshotFile(file).checkedDigest()));
        var original = new SnapshotLocations.Found(new LocalStorage(directory), StoredSnapshot.of(file));
        SnapshotCopier copier = new SnapshotCopier(stateDirectory);

        var target = new SnapshotLocations.Target(bucket, Optional.empty());
        copier.copy(original, target, _ -> {});
        copier.copy(original, target, _ -> {});
        List<StoredSnapshot> listed = bucket.newestFirst();
        copier.copy(
                new SnapshotLocations.Found(bucket, listed.getFirst()),
                new SnapshotLocations.Target(new LocalStorage(directory.resolve("back")), Optional.empty()),
                _ -> {});
        bucket.deleteAll(listed);

        assertThat(listed).extracting(StoredSnapshot::cluster).containsExactly("prod");
        assertThat(directory.resolve("back/a [1].db")).hasSameBinaryContentAs(file);
        assertThat(directory.resolve("back/a [1].db.json")).exists();
        assertThat(directory.resolve("bucket")).isEmptyDirectory();
    }

    @Test
    void behindCryptATruncatedFileIsNamedAndTheOthersAreStillRead() throws Exception {
        Tools.require("rclone");
        Path plain = Files.createDirectory(directory.resolve("plain"));
        var written = new WrittenDestination(plain);
        written.snapshot(1);
        written.changes(1, 1, 10, true);
        String changes = written.changes(2, 10, 20, false).getFileName().toString();
        String snapshot = written.snapshot(8).getFileName().toString();
        Path configuration = Files.writeString(
                directory.resolve("rclone.conf"),
                "[secret]\ntype = crypt\nremote = %s/bucket\npassword = %s"
                        .formatted(directory, rclone("obscure", "a passphrase")));
        rclone("copy", "plain", "secret:");
        for (String name : List.of(changes, snapshot, snapshot + ".json")) {
            Path stored = directory.resolve("bucket").resolve(rclone("backend", "encode", "secret:", name));
            Files.write(stored, Arrays.copyOf(Files.readAllBytes(stored), 100));
        }
        Program program = new Program(directory.resolve("home")).with("RCLONE_CONFIG", configuration.toString());
        Path copy = directory.resolve("copy.db");

        assertThat(program.fails("snapshot", "verify", "rclone:secret:").errorText())
                .contains(
                        changes + " is probably truncated",
                        snapshot + " is probably truncated",
                        "can be restored is revision 10");
        assertThat(program.fails("snapshot", "copy", "rclone:secret:", copy.toString())
                        .errorText())
                .contains(changes, "--rev 10");
        assertThat(program.succeeds("snapshot", "copy", "rclone:secret:", copy.toString(), "--rev=9")
                        .errorText())
                .contains("an older snapshot is used");
        assertThat(new SnapshotFile(copy).currentRevision()).isEqualTo(9);
        assertThat(program.succeeds("snapshot", "list", "rclone:secret:").output())
                .contains("warning: rclone:secret:" + changes, snapshot + " has no matching manifest");
    }

    private String rclone(String... words) {
        return Shell.run(
                        directory,
                        Stream.concat(Stream.of("rclone", "--quiet", "--config=rclone.conf"), Stream.of(words))
                                .toList())
                .strip();
    }

    @Test
    void namesTheCauseOfAFailureOnce() throws Exception {
        Tools.require("rclone");
        String remote = ":local:" + Files.createFile(directory.resolve("file")).resolve("below");
        RcloneStorage bucket = new RcloneStorage(here, remote, new StateDirectory(directory.resolve("home")), Map.of());

        assertThatThrownBy(() -> bucket.store(new byte[1], "piece"))
                .isInstanceOfSatisfying(OperatorException.class, refused -> {
                    assertThat(refused.failure().what())
                            .startsWith("cannot use rclone:" + remote + ": ")
                            .containsOnlyOnce("not a directory")
                            .doesNotContain("\n", "Failed to");
                    assertThat(refused.failure().hint()).contains("rclone lsf");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {":local:/etc", "s3,endpoint=other:bucket", "/etc", "--config=other"})
    void acceptsOnlyTheNameOfAConfiguredRemote(String remote) {
        var home = new StateDirectory(directory);

        assertThatThrownBy(() -> RcloneStorage.configured(here, remote, home, Map.of()))
                .hasMessage("the location does not specify an rclone remote");
        assertThat(RcloneStorage.configured(here, "s3:bucket", home, Map.of()).location("a.db"))
                .isEqualTo("rclone:s3:bucket/a.db");
    }
}
