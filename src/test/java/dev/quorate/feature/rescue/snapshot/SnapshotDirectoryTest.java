package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotDirectoryTest {

    private static final Instant NOON = Instant.parse("2026-12-18T12:00:00Z");

    @TempDir
    Path directory;

    @Test
    void listsSnapshotsWithTheManifestsThatBelongToThem() throws Exception {
        save("old.db", "prod", 3);
        save("new.db", "prod", 1);
        save("replaced.db", "prod", 2);
        byte[] other = TinyDatabase.database();
        other[1600] ^= 1;
        Files.write(directory.resolve("replaced.db"), TinyDatabase.withDigest(other));
        Files.writeString(directory.resolve("notes.txt"), "no snapshot");

        List<StoredSnapshot> found = list();

        assertThat(found).extracting(StoredSnapshot::name).contains("new.db", "old.db", "replaced.db");
        assertThat(found)
                .filteredOn(snapshot -> snapshot.manifest().isPresent())
                .extracting(StoredSnapshot::name)
                .containsExactly("new.db", "old.db");
    }

    @Test
    void keepsTheNewestOfEachClusterAndWhatIsYoung() throws Exception {
        save("a1.db", "a", 1);
        save("a2.db", "a", 2);
        save("a9.db", "a", 9);
        save("b8.db", "b", 8);
        Files.write(directory.resolve("foreign.db"), TinyDatabase.snapshot());

        assertThat(expired(1, Duration.ZERO)).containsExactly("a2.db", "a9.db");
        assertThat(expired(1, Duration.ofDays(3))).containsExactly("a9.db");
        new LocalStorage(directory).deleteAll(new Retention(1, Duration.ZERO).expired(list(), NOON));

        assertThat(list()).extracting(StoredSnapshot::name).containsExactlyInAnyOrder("a1.db", "b8.db", "foreign.db");
        assertThat(directory.resolve("a9.db.json")).doesNotExist();
    }

    @Test
    void keepsThoseOfAnotherClusterOfTheSameNameAndThoseFromBeforeALossOfData() throws Exception {
        save("new.db", "prod", 1, "a", 5);
        save("old.db", "prod", 2, "a", 4);
        save("before-loss.db", "prod", 3, "a", 900);
        save("other.db", "prod", 4, "b", 3);

        assertThat(expired(1, Duration.ZERO)).containsExactly("old.db");
    }

    @Test
    void refusesToPruneIfTheNewestIsDamaged() throws Exception {
        save("new.db", "prod", 1);
        save("old.db", "prod", 2);
        byte[] damaged = TinyDatabase.snapshot();
        damaged[1600] ^= 1;
        Files.write(directory.resolve("new.db"), damaged);
        List<StoredSnapshot> expired = new Retention(1, Duration.ZERO).expired(list(), NOON);

        assertThatThrownBy(() -> new SnapshotCopier(new StateDirectory(directory))
                        .verifyNewest(new LocalStorage(directory), expired))
                .hasMessageContaining("new.db was damaged or changed after it was saved");
    }

    private List<String> expired(int newest, Duration age) throws InterruptedException {
        return new Retention(newest, age)
                .expired(list(), NOON).stream().map(StoredSnapshot::name).toList();
    }

    private List<StoredSnapshot> list() throws InterruptedException {
        return new LocalStorage(directory).newestFirst();
    }

    /** A snapshot that is so many days old. */
    private void save(String name, String cluster, int days) throws IOException {
        save(name, cluster, days, "1", 2);
    }

    private void save(String name, String cluster, int days, String clusterId, long revision) throws IOException {
        Path file = Files.write(directory.resolve(name), TinyDatabase.snapshot());
        String sha256 = new SnapshotFile(file).checkedDigest();
        SnapshotManifest manifest = new SnapshotManifest(
                NOON.minus(Duration.ofDays(days)),
                cluster,
                clusterId,
                "e1",
                "etcd1",
                "3.5.30",
                "3.5.0",
                "",
                revision,
                Files.size(file),
                sha256,
                false,
                List.of());
        Files.writeString(SnapshotDirectory.manifest(file), manifest.json());
    }
}
