package dev.quorate.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.format.changes.SavedRevision;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PruningTest {
    @TempDir
    Path directory;

    @TempDir
    Path home;

    private WrittenDestination written;

    private final List<Path> changes = new ArrayList<>();

    /** Revisions 1 to 60, one in each minute and ten in a file. */
    @BeforeEach
    void write() throws Exception {
        written = new WrittenDestination(directory);
        for (int number = 1; number <= 6; number++) {
            changes.add(written.changes(number, Math.max(1, number * 10L - 10), number * 10L, number < 6));
        }
    }

    @Test
    void additionalSnapshotsNeitherShortenTheSpanNorPileUp() throws Exception {
        for (long revision : List.of(1, 20, 35, 45, 52, 53, 54, 55, 56, 57)) {
            Files.writeString(Path.of(written.snapshot(revision) + ".passed"), "");
        }

        pruneAsAgent();

        assertThat(revisions()).containsExactly(35L, 45L, 52L, 56L, 57L);
        assertThat(storage().names())
                .filteredOn(name -> name.endsWith(".passed"))
                .hasSize(5);
        try (BackupDestination destination = open()) {
            assertThat(destination
                            .snapshot(destination.at(WrittenDestination.time(40)))
                            .file()
                            .currentRevision())
                    .isEqualTo(40);
            assertThat(destination.verify().problems()).isEmpty();
        }
    }

    @Test
    void aSeriesOfAnEmptiedClusterNeverPushesOutTheOneBeforeIt() throws Exception {
        written.snapshot(1);
        Instant series = WrittenDestination.time(100);
        written.snapshot(
                new SnapshotName(WrittenDestination.START, 55, WrittenDestination.time(55)),
                WrittenDestination::revision);
        var span = new RetainedSpan(Duration.ofMinutes(10), Duration.ofMinutes(10));

        for (long revision = 2; revision < 100; revision += 10) {
            Instant now = WrittenDestination.time(100 + revision);
            written.snapshot(new SnapshotName(series, revision, now), WrittenDestination::revision);
            Pruning.ofAgent(storage(), new Retention(1, Duration.ZERO), span, now, new StateDirectory(home))
                    .apply();
        }

        assertThat(revisions()).containsExactly(82L, 92L);
        assertThat(Series.among(storage().names()).getFirst().snapshots())
                .extracting(SnapshotName::revision)
                .contains(55L);
        try (BackupDestination destination = open()) {
            assertThat(destination.latest().warnings())
                    .singleElement()
                    .asString()
                    .contains("had already lost data", "revision 60");
            assertThat(destination.survey().spans())
                    .filteredOn(each -> !destination.isEmptied(each, Instant.MIN))
                    .extracting(Span::lastRevision)
                    .containsExactly(60L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEndedSeriesIsDeletedOnlyIfTheNextOneHasItsData(boolean lost) throws Exception {
        written.snapshot(1);
        var span = new RetainedSpan(Duration.ofMinutes(10), Duration.ofMinutes(10));

        var other = new WatchEvent(
                WatchEvent.Type.PUT, new KeyValue(Bytes.of("other"), Bytes.EMPTY, 30, 30, 1, 0), Optional.empty());

        for (long revision = 70; revision < 130; revision += 10) {
            Instant now = WrittenDestination.time(100 + revision);
            written.snapshot(
                    new SnapshotName(WrittenDestination.time(100), revision, now),
                    number -> lost && number == 30
                            ? new SavedRevision(30, now, now, List.of(other))
                            : WrittenDestination.revision(number));
            Pruning.ofAgent(storage(), new Retention(1, Duration.ZERO), span, now, new StateDirectory(home))
                    .apply();
        }

        assertThat(changes).filteredOn(Files::exists).hasSize(lost ? 6 : 0);
    }

    @Test
    void aClockThatJumpsAheadDoesNotEmptyTheSpan() throws Exception {
        for (long revision : List.of(1, 20, 35, 45, 52, 53, 54, 55, 56, 57)) {
            written.snapshot(revision);
        }
        var span = new RetainedSpan(Duration.ofMinutes(30), Duration.ofMinutes(10));

        Pruning.ofAgent(
                        storage(),
                        new Retention(3, Duration.ZERO),
                        span,
                        WrittenDestination.time(5000),
                        new StateDirectory(home))
                .apply();

        assertThat(revisions()).containsExactly(20L, 35L, 45L, 52L, 55L, 56L, 57L);
    }

    @Test
    void aSpanOfOneIntervalSurvivesAJumpOfTheClock() throws Exception {
        for (long revision : List.of(1, 45, 57)) {
            written.snapshot(revision);
        }
        var span = new RetainedSpan(Duration.ofMinutes(10), Duration.ofMinutes(10));

        Pruning.ofAgent(
                        storage(),
                        new Retention(1, Duration.ZERO),
                        span,
                        WrittenDestination.time(5000),
                        new StateDirectory(home))
                .apply();

        assertThat(revisions()).containsExactly(45L, 57L);
    }

    @Test
    void withinKeepsTheSnapshotThatItsFirstMomentIsRestoredFrom() throws Exception {
        for (long revision : List.of(1, 20, 35, 55)) {
            written.snapshot(revision);
        }

        Pruning.of(
                        storage(),
                        storage().newestFirst(),
                        new Retention(1, Duration.ofMinutes(20)),
                        WrittenDestination.time(60),
                        new StateDirectory(home))
                .apply();

        assertThat(revisions()).containsExactly(35L, 55L);
    }

    @Test
    void theAgentDeletesWhatInterruptedUploadsAndDeletionsHaveLeft() throws Exception {
        Files.delete(SnapshotDirectory.manifest(written.snapshot(1)));
        Files.delete(written.snapshot(12));
        written.snapshot(35);
        Path cutOff = written.snapshot(45);
        Files.delete(SnapshotDirectory.manifest(cutOff));
        Files.write(cutOff, new byte[100]);
        written.snapshot(55);

        pruneAsAgent();

        assertThat(revisions()).containsExactly(35L, 55L);
        assertThat(changes).filteredOn(Files::exists).isEqualTo(changes.subList(3, 6));
        try (BackupDestination destination = open()) {
            assertThat(destination.verify().problems()).isEmpty();
        }
    }

    @Test
    void aSnapshotWithoutAManifestStaysWhileTheSpanNeedsIt() throws Exception {
        Files.delete(SnapshotDirectory.manifest(written.snapshot(1)));
        written.snapshot(55);

        pruneAsAgent();

        assertThat(revisions()).containsExactly(1L, 55L);
    }

    /** As with {@code --keep 2 --every 10m}, at minute 60. */
    private void pruneAsAgent() throws InterruptedException {
        var span = new RetainedSpan(Duration.ofMinutes(20), Duration.ofMinutes(10));
        Pruning.ofAgent(
                        storage(),
                        new Retention(2, Duration.ZERO),
                        span,
                        WrittenDestination.time(60),
                        new StateDirectory(home))
                .apply();
    }

    private List<Long> revisions() {
        return Series.among(storage().names()).getLast().snapshots().stream()
                .map(SnapshotName::revision)
                .toList();
    }

    private LocalStorage storage() {
        return new LocalStorage(directory);
    }

    private BackupDestination open() throws InterruptedException {
        return new BackupDestination(new LocalStorage(directory), new StateDirectory(home));
    }

    @Test
    void theLatestPointOfAnEmptiedClusterIsNotTheDefault() throws Exception {
        written.snapshot(1);
        written.snapshot(
                new SnapshotName(WrittenDestination.time(100), 2, WrittenDestination.time(100)),
                WrittenDestination::revision);

        try (BackupDestination destination = open()) {
            assertThatThrownBy(() -> PointFlags.point(destination, Optional.empty(), Optional.empty()))
                    .hasMessageContainingAll("had already lost data", "revision 60");
            assertThat(PointFlags.point(destination, Optional.empty(), Optional.of(60L))
                            .revision())
                    .isEqualTo(60);
        }
    }
}
