package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSaverTest {

    @TempDir
    Path directory;

    private final List<String> notes = new ArrayList<>();
    private final FakeCluster cluster = new FakeCluster("m1", "m2", "m3")
            .member(1, "etcd1", "m1")
            .member(2, "etcd2", "m2")
            .member(3, "etcd3", "m3");
    private final Sleeper sleeper = new Sleeper() {
        @Override
        public void sleep(Duration duration) {
            waited = waited.plus(duration);
        }

        @Override
        public long nanoTime() {
            return waited.toNanos();
        }
    };
    private Duration waited = Duration.ZERO;
    private Path file;

    @BeforeEach
    void nameTheFile() {
        file = directory.resolve("backup.db");
    }

    @Test
    void takesTheFollowerThatIsFurthest() throws Exception {
        cluster.answering("m1", 1, 1, 100)
                .answering("m2", 2, 1, 98)
                .answering("m3", 3, 1, 99)
                .snapshot("m3", SnapshotSaverTest::whole);

        Saved saved = save();

        assertThat(saved.endpoint().text()).isEqualTo("m3");
        assertThat(notes).containsExactly("saving a snapshot from etcd3 (m3), a follower");
        assertThat(Files.readAllBytes(file)).isEqualTo(TinyDatabase.snapshot());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(names()).containsExactly("backup.db");
    }

    @Test
    void takesTheLeaderRatherThanAMemberThatLagsOrHasAnAlarm() throws Exception {
        cluster.answering("m1", 1, 1, 90_000)
                .answering("m2", 2, 1, 10)
                .answering("m3", 3, 1, 90_000)
                .alarmed(3, Alarm.Type.CORRUPT)
                .snapshot("m1", SnapshotSaverTest::whole);

        save();

        assertThat(notes).containsExactly("saving a snapshot from etcd1 (m1), the leader");
    }

    @Test
    void skipsAMemberWhoseDataDiffersFromThatOfTheMajority() throws Exception {
        cluster.answering("m1", 1, 1, 100)
                .answering("m2", 2, 1, 98)
                .answering("m3", 3, 1, 99)
                .hashing("m3", 7)
                .snapshot("m2", SnapshotSaverTest::whole);

        assertThat(save().endpoint().text()).isEqualTo("m2");
        assertThat(notes).contains("skipping m3: its data differs from that of the majority");
    }

    @Test
    void savesWithAWarningIfNoHashHasAMajority() throws Exception {
        cluster.answering("m1", 1, 1, 100)
                .answering("m3", 3, 1, 99)
                .hashing("m3", 7)
                .snapshot("m3", SnapshotSaverTest::whole);

        assertThat(save().endpoint().text()).isEqualTo("m3");
        assertThat(notes).anyMatch(note -> note.startsWith("warning: the members have different data"));
    }

    @Test
    void passesOverADeadMemberAndSaysSo() throws Exception {
        cluster.answering("m1", 1, 1, 100).answering("m3", 3, 1, 100).snapshot("m3", SnapshotSaverTest::whole);

        save();

        assertThat(notes)
                .containsExactly("skipping m2: nothing listens at m2", "saving a snapshot from etcd3 (m3), a follower");
    }

    @Test
    void waitsForMembersThatAreSlowWhereNobodyElseAnswers() throws Exception {
        cluster.answering("m2", 2, 1, 100)
                .slow("m2", Duration.ofMillis(2_300))
                .blackHole("m3")
                .snapshot("m2", SnapshotSaverTest::whole);

        save();

        assertThat(notes)
                .contains("skipping m3: no response from m3 within 3.0 s")
                .endsWith("saving a snapshot from etcd2 (m2), a follower");
    }

    @Test
    void takesTheNextWhenTheConnectionBreaks() throws Exception {
        cluster.answering("m1", 1, 1, 100)
                .answering("m3", 3, 1, 100)
                .snapshot("m3", SnapshotSaverTest::broken)
                .snapshot("m1", SnapshotSaverTest::whole);

        save();

        assertThat(notes).endsWith("m3 failed: the connection broke", "saving a snapshot from etcd1 (m1), the leader");
        assertThat(Files.readAllBytes(file)).isEqualTo(TinyDatabase.snapshot());
    }

    @Test
    void startsAgainWhenTheConnectionIsBack() throws Exception {
        cluster.answering("m1", 1, 1, 100).snapshot("m1", sink -> {
            if (waited.isZero()) {
                broken(sink);
            }
            if (waited.toSeconds() < 40) {
                throw OperatorException.of(ExitCode.BAD_CONNECTION, "no route");
            }
            whole(sink);
        });

        save();

        assertThat(notes)
                .endsWith(
                        "saving a snapshot from etcd1 (m1), the leader",
                        "the connection was lost; waiting up to a minute, and then starting the download again");
        assertThat(file).hasBinaryContent(TinyDatabase.snapshot());
    }

    @Test
    void failsWithTheReasonWhereNobodyAnswers() {
        assertThatThrownBy(this::save).hasMessage("nothing listens at m1");
        assertThat(names()).isEmpty();
    }

    @Test
    void leavesNothingAndKeepsTheOldFileWhenTheLastMemberBreaks() throws Exception {
        Files.writeString(file, "the old one");
        cluster.answering("m1", 1, 1, 100).snapshot("m1", SnapshotSaverTest::broken);

        assertThatThrownBy(this::save).hasMessage("the connection broke");

        assertThat(waited).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(70));
        assertThat(names()).containsExactly("backup.db");
        assertThat(file).hasContent("the old one");
    }

    @Test
    void refusesWhatIsNotWhole() throws Exception {
        Files.writeString(file, "the old one");
        byte[] half = new byte[4128];
        cluster.answering("m1", 1, 1, 100)
                .snapshot("m1", sink -> sink.accept(ByteBuffer.wrap(TinyDatabase.snapshot(), 0, 2048), 0));
        assertThatThrownBy(this::save)
                .hasMessage("the downloaded data is not a complete snapshot: it has 2048 bytes and does not end with a"
                        + " SHA-256 checksum");

        cluster.snapshot("m1", sink -> sink.accept(ByteBuffer.wrap(half), 0));
        assertThatThrownBy(this::save)
                .hasMessage("the downloaded data was corrupted in transit: its SHA-256 checksum differs from the one"
                        + " that etcd sent");

        cluster.snapshot("m1", sink -> sink.accept(ByteBuffer.wrap(TinyDatabase.garbage()), 0));
        assertThatThrownBy(this::save).hasMessage("the downloaded data is not an etcd database");

        assertThat(names()).containsExactly("backup.db");
        assertThat(file).hasContent("the old one");
    }

    @Test
    void tellsWhatTheFileSystemSays() {
        cluster.answering("m1", 1, 1, 100).snapshot("m1", sink -> {
            throw new IOException("No space left on device");
        });

        assertThatThrownBy(this::save)
                .hasMessage("cannot write " + file + ".part: No space left on device")
                .satisfies(thrown -> assertThat(
                                ((OperatorException) thrown).failure().exitCode())
                        .isEqualTo(ExitCode.IO));
        assertThat(names()).isEmpty();
    }

    @Test
    void refusesADirectoryAndOneThatIsNotThere() {
        cluster.answering("m1", 1, 1, 100).snapshot("m1", SnapshotSaverTest::whole);

        assertThatThrownBy(() -> save(directory)).hasMessage(directory + " is a directory");
        Path nowhere = directory.resolve("none").resolve("backup.db");
        assertThatThrownBy(() -> save(nowhere))
                .hasMessage("directory " + directory.resolve("none") + " does not exist");
    }

    @Test
    void throwsAwayALeftoverPartButNotOneThatIsBeingWritten() throws Exception {
        Files.writeString(directory.resolve("backup.db.part"), "leftover");
        cluster.answering("m1", 1, 1, 100).snapshot("m1", sink -> {
            assertThatThrownBy(() -> PartFile.beside(file)).hasMessageContaining("by another snapshot save");
            whole(sink);
        });

        save();

        assertThat(names()).containsExactly("backup.db");
        assertThat(Files.readAllBytes(file)).isEqualTo(TinyDatabase.snapshot());
    }

    private static void whole(Maintenance.SnapshotSink sink) throws IOException {
        sink.accept(ByteBuffer.wrap(TinyDatabase.snapshot()).asReadOnlyBuffer(), 0);
    }

    private static void broken(Maintenance.SnapshotSink sink) throws IOException {
        sink.accept(ByteBuffer.wrap(new byte[1000]), 5000);
        throw OperatorException.of(ExitCode.BAD_CONNECTION, "the connection broke");
    }

    private Saved save() throws InterruptedException {
        return save(file);
    }

    private Saved save(Path where) throws InterruptedException {
        StateDirectory stateDirectory = new StateDirectory(directory.resolve("home"));
        Sessions sessions = new Sessions(new SessionResolver(Map.of(), new ContextStore(stateDirectory)).forOneLine());
        return new SnapshotSaver(
                        sessions, new Connections(sessions, settings -> cluster), stateDirectory, Optional.of(sleeper))
                .save(where, notes::add, notes::add);
    }

    private List<String> names() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(found -> found.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a b, a b, false",
        "a b, a b a -b c, false",
        "a b c, a b, true", // restored from an older snapshot
        "a b, x y z, true", // started empty, and has passed the old revision
        "a b, a c b, true",
        "a b, a b -a -b, true"
    })
    void replacesOnlyASnapshotThatTheNewOneContinues(String before, String after, boolean kept) throws Exception {
        byte[] older = snapshotOf(before);
        Files.write(file, older);
        cluster.answering("m1", 1, 1, 100).snapshot("m1", sink -> sink.accept(ByteBuffer.wrap(snapshotOf(after)), 0));

        save();

        assertThat(file).hasBinaryContent(snapshotOf(after));
        assertThat(names()).hasSize(kept ? 2 : 1);
        if (kept) {
            assertThat(directory.resolve(names().getLast())).hasBinaryContent(older);
        }
    }

    @Test
    void keepsEveryFileThatIsNoSnapshot() throws Exception {
        cluster.answering("m1", 1, 1, 100).snapshot("m1", SnapshotSaverTest::whole);
        for (String text : List.of("first", "", "second")) {
            Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
            save();
        }

        assertThat(names().stream()
                        .skip(1)
                        .map(name -> contentOf(directory.resolve(name).toFile())))
                .containsExactly("first", "second");
    }

    private static byte[] snapshotOf(String changes) {
        return TinyDatabase.withDigest(TinyDatabase.withChanges(changes.split(" ")));
    }
}
