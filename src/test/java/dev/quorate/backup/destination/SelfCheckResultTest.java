package dev.quorate.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.SavedRevision;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.MovableClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelfCheckResultTest {
    @TempDir
    Path directory;

    @TempDir
    Path home;

    private WrittenDestination written;

    /** Revisions 1 to 20 in two files. Each test adds the later snapshots. */
    @BeforeEach
    void write() throws Exception {
        written = new WrittenDestination(directory);
        written.snapshot(1);
        written.changes(1, 1, 10, true);
        written.changes(2, 10, 20, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "value", "create revision", "version", "lease", "deletion"})
    void verifyFindsASnapshotThatTheChangesDoNotLeadTo(String difference) throws Exception {
        written.snapshot(5);
        KeyValue key = new KeyValue(
                Bytes.of(difference.equals("key") ? "other" : "key8"),
                Bytes.of(difference.equals("value") ? "other" : "value"),
                difference.equals("create revision") ? 7 : 8,
                8,
                difference.equals("version") ? 2 : 1,
                difference.equals("lease") ? 99 : 0);
        var event = new WatchEvent(
                difference.equals("deletion") ? WatchEvent.Type.DELETE : WatchEvent.Type.PUT, key, Optional.empty());
        var other = new SavedRevision(8, WrittenDestination.time(8), WrittenDestination.time(8), List.of(event));
        Path different = written.snapshot(
                WrittenDestination.snapshotName(15),
                revision -> revision == 8 ? other : WrittenDestination.revision(revision));

        try (BackupDestination destination = open()) {
            DestinationSurvey survey = destination.verify();

            assertThat(survey.problems())
                    .containsExactly(different + " differs from the previous snapshot plus the saved changes");
            assertThat(survey.checks().values()).containsExactly(SelfCheckResult.PASSED, SelfCheckResult.FAILED);
            assertThat(survey.spans())
                    .extracting(span -> span.firstRevision() + "-" + span.lastRevision())
                    .containsExactly("1-5", "15-20");
        }
    }

    @Test
    void aSnapshotThatTheChangesHaveNotReachedIsUnknown() throws Exception {
        Path ahead = written.snapshot(25);

        try (BackupDestination destination = open()) {
            assertThat(destination.verify().checkReport())
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith("warning: self-check unknown: " + ahead),
                            second -> assertThat(second).startsWith("self-check: 0 of 1"));
        }
        assertThat(progress(7, WrittenDestination.time(20)).text()).endsWith("self-check unknown");
    }

    @Test
    void aRecordedMismatchFailsStatusAndIsNotRestored() throws Exception {
        written.snapshot(5);
        Path failed = written.snapshot(15);
        Files.writeString(Path.of(failed + ".failed"), "");
        Files.writeString(Path.of(written.snapshot(18) + ".passed"), "");

        assertThatThrownBy(progress(7, WrittenDestination.time(20))::requireWorking)
                .hasMessageContaining(failed.getFileName() + " differs");
        try (BackupDestination destination = open()) {
            assertThat(destination.survey().spans()).hasSize(2);
            assertThat(PointFlags.point(destination, Optional.empty(), Optional.of(5L))
                            .warnings())
                    .isEmpty();
            assertThatThrownBy(() -> PointFlags.point(destination, Optional.empty(), Optional.of(6L)))
                    .hasMessageContaining("failed the backup's self-check")
                    .isInstanceOfSatisfying(
                            OperatorException.class,
                            e -> assertThat(e.failure().hint()).contains("--rev 5 ", "--rev 15 "));
            assertThatThrownBy(() ->
                            PointFlags.point(destination, Optional.of(WrittenDestination.time(8)), Optional.empty()))
                    .hasMessageContaining("failed the backup's self-check");
            assertThat(PointFlags.point(destination, Optional.empty(), Optional.of(15L))
                            .warnings())
                    .isEmpty();
            Files.write(failed, new byte[32]);
            assertThatThrownBy(() -> destination.snapshot(destination.atRevision(16)))
                    .hasMessageStartingWith(failed.toString());
        }
    }

    @Test
    void statusFailsForAnotherClusterAndForTimesInTheFuture() throws Exception {
        assertThat(progress(7, WrittenDestination.time(20)).problem()).isEmpty();
        assertThat(progress(8, WrittenDestination.time(20)).text())
                .contains("from another cluster (prod, ID 7)")
                .doesNotContain("complete");
        assertThat(progress(7, WrittenDestination.time(10)).problem())
                .get()
                .asString()
                .contains("in the future");
    }

    private BackupProgress progress(long clusterId, Instant now) throws InterruptedException {
        try (BackupDestination destination = open()) {
            return BackupProgress.of(destination, directory.toString(), clusterId, new MovableClock(now));
        }
    }

    private BackupDestination open() throws InterruptedException {
        return new BackupDestination(new LocalStorage(directory), new StateDirectory(home));
    }
}
