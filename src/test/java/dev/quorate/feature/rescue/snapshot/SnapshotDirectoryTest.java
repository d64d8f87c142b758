package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotDirectoryTest {

    private static final Instant NOON = Instant.parse("2026-12-18T12:00:00Z");

    @TempDir
    Path directory;

    @TempDir
    Path home;

    @Test
    void completesTheScheduledSnapshotsThatWereListedLast() {
        new Program(home).succeeds("context", "save", "prod", "--endpoints=http://127.0.0.1:1");
        var state = new StateDirectory(home);
        var resolver = new SessionResolver(Map.of(), new ContextStore(state));
        new Program(home).succeeds("use", "prod");
        var snapshots = new SnapshotDirectory(state, new Sessions(resolver.forOneLine()), Clock.systemUTC());

        snapshots.rememberScheduled(List.of("prod-etcd1-20261217T120000Z.db"));
        snapshots.rememberScheduled(List.of("prod-etcd1-20261218T120000Z.db"));

        assertThat(snapshots.names()).containsExactly("prod-etcd1-20261218T120000Z.db");
    }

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
        new LocalStorage(directory)
                .deleteAll(new Retention(1, Duration.ZERO).expired(list(), DataLoss.among(list()), NOON));

        assertThat(list()).extracting(StoredSnapshot::name).containsExactlyInAnyOrder("a1.db", "b8.db", "foreign.db");
        assertThat(directory.resolve("a9.db.json")).doesNotExist();
    }

    @Test
    void keepsThoseOfAnotherClusterOfTheSameNameAndThoseFromBeforeALossOfData() throws Exception {
        save("new.db", "prod", 1, "a", 5);
        save("old.db", "prod", 2, "a", 4);
        save("first-after-loss.db", "prod", 3, "a", 3);
        save("before-loss.db", "prod", 4, "a", 900);
        save("other.db", "prod", 5, "b", 3);

        assertThat(expired(1, Duration.ZERO)).containsExactly("old.db");
    }

    @Test
    void anEmptiedClusterPushesNoSnapshotOutUntilItIsRestored() throws Exception {
        saveEmptiedCluster();
        assertThat(expired(1, Duration.ZERO)).containsExactly("empty-80.db", "good-60.db");
        new LocalStorage(directory)
                .deleteAll(new Retention(1, Duration.ZERO).expired(list(), DataLoss.among(list()), NOON));
        assertThat(expired(1, Duration.ZERO)).isEmpty();

        save("restored.db", "prod", 0, "a", 1_000_000_090);

        assertThat(expired(1, Duration.ZERO)).containsExactly("empty-90.db", "empty-18.db", "good-71.db");
    }

    @Test
    void theNewestSnapshotIsNotThatOfAnEmptiedCluster() throws Exception {
        saveEmptiedCluster();

        Program.Result copied = run(
                "snapshot", "copy", directory + "/", home.resolve("backup.db").toString());
        Program.Result listed = run("snapshot", "list", directory.toString());

        assertThat(StoredSnapshot.of(home.resolve("backup.db")).revision()).isEqualTo(71);
        assertThat(copied.errorText()).contains("the snapshots after good-71.db are skipped", "empty-90.db");
        assertThat(listed.output().lines())
                .filteredOn(line -> line.endsWith("saved after a loss of data"))
                .hasSize(3)
                .allMatch(line -> line.startsWith("empty-"));
        assertThat(listed.errorText()).contains("the revision of prod fell from 71 to 18");
    }

    @ParameterizedTest
    @CsvSource({
        "300, 0, good-71.db", // created before all of them
        "84, 0, empty-90.db", // built again on purpose
        "36, 20, good-71.db", // adopted while it was empty
        "36, 71, empty-90.db" // restored, by an etcd that cannot raise the revision
    })
    void aRecordOfThisMachineCanExplainALowerRevision(int hoursAgo, long revision, String newest) throws Exception {
        saveEmptiedCluster();
        var record = new RevisionRecord(home, NOON.minus(Duration.ofHours(hoursAgo)), revision);

        assertThat(DataLoss.withoutEmptied(list(), Optional.of(record))
                        .getFirst()
                        .name())
                .isEqualTo(newest);
    }

    @Test
    void aCopyIsAFileInTheFormatThatItsNameSays() throws Exception {
        save("one.db", "prod", 1);
        Path packed = home.resolve("new/one.db.gz");
        Path plain = home.resolve("back.snap");

        run("snapshot", "copy", directory + "/", packed.toString());
        run("snapshot", "copy", packed.toString(), plain.toString());
        run("snapshot", "copy", plain.toString(), home + "/dated.2026/");

        assertThat(Packing.of(new SnapshotFile(packed))).contains(Packing.GZIP);
        assertThat(plain).hasSameBinaryContentAs(directory.resolve("one.db"));
        assertThat(StoredSnapshot.of(home.resolve("dated.2026/back.snap")).cluster())
                .isEqualTo("prod");
        assertThat(new Program(home)
                        .fails("snapshot", "copy", plain.toString(), home + "/one.zip")
                        .errorText())
                .contains("cannot write a snapshot as a .zip file");
    }

    @Test
    void pruningKeepsTheLastSnapshotBeforeEachLossAlthoughTheRevisionNeverFell() throws Exception {
        saveChanges("first.db", 6, "a");
        saveChanges("before-loss.db", 5, "a", "b");
        saveChanges("second.db", 4, "x", "y", "z");
        saveChanges("before-second-loss.db", 3, "x", "y", "z", "x");
        saveChanges("third.db", 2, "k", "l", "m", "n", "o");
        saveChanges("newest.db", 1, "k", "l", "m", "n", "o", "p");

        run("snapshot", "prune", directory.toString(), "--keep=1", "--yes");
        run("snapshot", "prune", directory.toString(), "--keep=1", "--yes");

        assertThat(list())
                .extracting(StoredSnapshot::name)
                .containsExactly("newest.db", "before-second-loss.db", "before-loss.db");
    }

    @Test
    void theManifestOfASaveDoesNotReplaceSomebodysJsonFile() throws Exception {
        save("one.db", "prod", 1);
        String own = "{\"port\":8080}";
        Path json = Files.writeString(home.resolve("app.json"), own);
        List<String> notes = new ArrayList<>();

        list().getFirst().manifest().orElseThrow().writeBeside(home.resolve("app"), notes::add);

        assertThat(json).hasContent(own);
        assertThat(notes).singleElement().asString().contains("has no manifest");
    }

    @Test
    void aCopyDoesNotReplaceSomebodysJsonFile() throws Exception {
        save("one.db", "prod", 1);
        String own = "{\"saved\":\"2026-01-01T00:00:00Z\"}";
        Path json = Files.writeString(home.resolve("app.db.json"), own);

        Program.Result copied = run("snapshot", "copy", directory + "/one.db", home + "/app.db");

        assertThat(json).hasContent(own);
        assertThat(copied.errorText()).contains("has no manifest");
    }

    private Program.Result run(String... words) {
        return new Program(home).succeeds(words);
    }

    /** The revision of the emptied cluster has passed that of the good snapshots. */
    private void saveEmptiedCluster() throws IOException {
        save("good-60.db", "prod", 5, "a", 60);
        save("good-71.db", "prod", 4, "a", 71);
        save("empty-18.db", "prod", 3, "a", 18);
        save("empty-80.db", "prod", 2, "a", 80);
        save("empty-90.db", "prod", 1, "a", 90);
    }

    @Test
    void refusesToPruneIfTheNewestIsDamaged() throws Exception {
        save("new.db", "prod", 1);
        save("old.db", "prod", 2);
        byte[] damaged = TinyDatabase.snapshot();
        damaged[1600] ^= 1;
        Files.write(directory.resolve("new.db"), damaged);
        List<StoredSnapshot> expired = new Retention(1, Duration.ZERO).expired(list(), DataLoss.among(list()), NOON);

        assertThatThrownBy(() -> new SnapshotCopier(new StateDirectory(directory))
                        .verifyNewest(new LocalStorage(directory), expired))
                .hasMessageContaining("new.db was damaged or changed after it was saved");
    }

    private List<String> expired(int newest, Duration age) throws InterruptedException {
        return new Retention(newest, age)
                .expired(list(), DataLoss.among(list()), NOON).stream()
                        .map(StoredSnapshot::name)
                        .toList();
    }

    private List<StoredSnapshot> list() throws InterruptedException {
        return new LocalStorage(directory).newestFirst();
    }

    /** A snapshot that is so many days old. */
    private void save(String name, String cluster, int days) throws IOException {
        save(name, cluster, days, "1", 2);
    }

    private void save(String name, String cluster, int days, String clusterId, long revision) throws IOException {
        save(name, cluster, days, clusterId, TinyDatabase.snapshot(), revision);
    }

    private void saveChanges(String name, int days, String... changes) throws IOException {
        save(name, "prod", days, "a", TinyDatabase.withDigest(TinyDatabase.withChanges(changes)), changes.length);
    }

    private void save(String name, String cluster, int days, String clusterId, byte[] content, long revision)
            throws IOException {
        Path file = Files.write(directory.resolve(name), content);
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
