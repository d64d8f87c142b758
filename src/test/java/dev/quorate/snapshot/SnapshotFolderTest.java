package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFolderTest {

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

        List<KeptSnapshot> found = list();

        assertThat(found).extracting(KeptSnapshot::name).contains("new.db", "old.db", "replaced.db");
        assertThat(found)
                .filteredOn(snapshot -> snapshot.manifest().isPresent())
                .extracting(KeptSnapshot::name)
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

        assertThat(list()).extracting(KeptSnapshot::name).containsExactlyInAnyOrder("a1.db", "b8.db", "foreign.db");
        assertThat(directory.resolve("a9.db.json")).doesNotExist();
    }

    private List<String> expired(int newest, Duration age) throws InterruptedException {
        return new Retention(newest, age)
                .expired(list(), NOON).stream().map(KeptSnapshot::name).toList();
    }

    private List<KeptSnapshot> list() throws InterruptedException {
        return new LocalStorage(directory).newestFirst();
    }

    /** A snapshot that is so many days old. */
    private void save(String name, String cluster, int days) throws IOException {
        Path file = Files.write(directory.resolve(name), TinyDatabase.snapshot());
        String sha256 = new SnapshotFile(file).checkedDigest();
        SnapshotManifest manifest = new SnapshotManifest(
                NOON.minus(Duration.ofDays(days)),
                cluster,
                "e1",
                "etcd1",
                "3.5.30",
                "3.5.0",
                "",
                2,
                Files.size(file),
                sha256,
                false,
                List.of());
        Files.writeString(SnapshotFolder.manifest(file), manifest.json());
    }
}
