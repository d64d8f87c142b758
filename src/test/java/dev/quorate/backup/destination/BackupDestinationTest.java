package dev.quorate.backup.destination;

import static dev.quorate.backup.destination.WrittenDestination.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.SavedRevision;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupDestinationTest {

    @TempDir
    Path directory;

    @TempDir
    Path home;

    private WrittenDestination written;
    private Path firstSnapshot;
    private Path secondSnapshot;
    private final List<Path> changes = new ArrayList<>();

    /** Revisions 1 to 40, ten in a file, with snapshots of 1 and 25. */
    @BeforeEach
    void write() throws Exception {
        written = new WrittenDestination(directory);
        firstSnapshot = written.snapshot(1);
        secondSnapshot = written.snapshot(25);
        for (int number = 1; number <= 4; number++) {
            changes.add(written.changes(number, Math.max(1, number * 10L - 10), number * 10L, number < 4));
        }
    }

    @Test
    void restoresEachRevisionByItsNumberAndByItsTime() throws Exception {
        try (BackupDestination destination = open()) {
            for (long revision = 1; revision < 40; revision++) {
                RestorePoint point = destination.at(time(revision).plusSeconds(30));

                assertThat(point.revision()).isEqualTo(revision);
                assertThat(point.requireCertain().warnings()).isEmpty();
                assertThat(destination.at(time(revision + 1).minusMillis(1)).revision())
                        .isEqualTo(revision);
                assertThat(keys(destination, destination.atRevision(revision))).isEqualTo(revision - 1);
            }
            assertThat(destination.latest().revision()).isEqualTo(40);
            assertThat(destination.latest().moment()).isEqualTo(time(40));
        }
    }

    @Test
    void saysWhatItDoesNotHave() throws Exception {
        try (BackupDestination destination = open()) {
            assertThatThrownBy(() -> destination.at(time(0))).hasMessageContaining("the earliest point is revision 1");
            assertThatThrownBy(() -> destination.atRevision(41))
                    .hasMessageEndingWith("does not contain revision 41; it contains revisions 1 to 40");
            assertThatThrownBy(() -> destination.atRevision(-1)).hasMessageContaining("does not contain revision -1");
            assertThatThrownBy(() -> PointFlags.point(destination, Optional.of(time(50)), Optional.empty()))
                    .hasMessageStartingWith("the backup ends at");
            assertThat(destination.at(time(40).plusSeconds(5)).warnings())
                    .singleElement()
                    .asString()
                    .startsWith("the backup ends at");
        }
    }

    @Test
    void refusesATimeAtWhichTheFollowerWasNotRunning() throws Exception {
        var late = new SavedRevision(
                41, time(40), time(60), WrittenDestination.revision(41).events());
        Files.write(changes.getLast(), WrittenDestination.batch(late), StandardOpenOption.APPEND);

        try (BackupDestination destination = open()) {
            RestorePoint point = destination.at(time(50));

            assertThat(point.revision()).isEqualTo(40);
            assertThat(point.moment()).isEqualTo(time(40));
            assertThatThrownBy(() -> PointFlags.point(destination, Optional.of(time(50)), Optional.empty()))
                    .hasMessageContaining("did not record the times of the changes between")
                    .isInstanceOfSatisfying(
                            OperatorException.class,
                            e -> assertThat(e.failure().hint()).contains("from 40 (none of these changes) to 41"));
        }
    }

    @Test
    void findsEveryChangedByte() throws Exception {
        byte[] whole = Files.readAllBytes(changes.getLast());
        for (int position = 0; position < whole.length; position++) {
            byte[] changed = whole.clone();
            changed[position] ^= 0x10;
            Files.write(changes.getLast(), changed);

            try (BackupDestination destination = open()) {
                assertThatThrownBy(destination::latest)
                        .as("byte %d", position)
                        .hasMessageContaining(changes.getLast() + " is damaged");
            }
        }
    }

    @Test
    void usesTheWholeBatchesOfAFileThatWasCutOffAnywhere() throws Exception {
        byte[] whole = Files.readAllBytes(changes.getLast());
        Set<Long> latest = new TreeSet<>();
        for (int length = 0; length < whole.length; length++) {
            Files.write(changes.getLast(), Arrays.copyOf(whole, length));

            try (BackupDestination destination = open()) {
                latest.add(destination.latest().revision());
            }
        }
        assertThat(latest).containsExactly(30L, 31L, 32L, 33L, 34L, 35L, 36L, 37L, 38L, 39L);
    }

    @Test
    void namesADamagedFileWithTheLatestPointBeforeIt() throws Exception {
        byte[] bytes = Files.readAllBytes(changes.get(2));
        bytes[bytes.length - 120] ^= 1;
        Files.write(changes.get(2), bytes);

        try (BackupDestination destination = open()) {
            assertThatThrownBy(() -> destination.snapshot(destination.latest()))
                    .hasMessageContainingAll(
                            changes.get(2) + " is damaged after byte",
                            "the latest point that can be restored before it is revision 29");
            assertThat(keys(destination, destination.atRevision(29))).isEqualTo(28);
            assertThat(destination.verify().latest()).contains("revision 29");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, '1-10 25-40'", "2, '1-20 25-25'", "3, '1-30'"})
    void namesAMissingFile(int index, String spans) throws Exception {
        Files.delete(changes.get(index));

        try (BackupDestination destination = open()) {
            assertThat(destination.survey().problems()).containsExactly(changes.get(index) + " is missing");
            assertThat(spans(destination.survey())).isEqualTo(spans);
            assertThatThrownBy(() -> destination.snapshot(destination.at(time(index * 10L + 2))))
                    .hasMessageContainingAll(changes.get(index) + " is missing", "revision " + index * 10);
            assertThatThrownBy(() -> destination.snapshot(destination.atRevision(index * 10L + 2)))
                    .hasMessageContaining(changes.get(index) + " is missing");
        }
    }

    @Test
    void findsAFileThatWasTruncatedOrOverwritten() throws Exception {
        Files.write(changes.get(0), Arrays.copyOf(Files.readAllBytes(changes.get(0)), 600));
        Files.copy(changes.get(3), changes.get(1), StandardCopyOption.REPLACE_EXISTING);

        try (BackupDestination destination = open()) {
            assertThat(destination.verify().problems())
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith(changes.get(0) + " is truncated"),
                            second -> assertThat(second).startsWith(changes.get(1) + " has the content of"));
        }
    }

    @Test
    void usesAnOlderSnapshotInPlaceOfADamagedOne() throws Exception {
        byte[] bytes = Files.readAllBytes(secondSnapshot);
        bytes[9000] ^= 1;
        Files.write(secondSnapshot, bytes);

        try (BackupDestination destination = open()) {
            assertThat(destination.snapshot(destination.latest()).warnings())
                    .singleElement()
                    .asString()
                    .startsWith(secondSnapshot + " was damaged or changed after it was saved");
            assertThat(keys(destination, destination.latest())).isEqualTo(39);
        }
        Files.delete(firstSnapshot);
        try (BackupDestination destination = open()) {
            assertThatThrownBy(() -> destination.snapshot(destination.atRevision(5)))
                    .hasMessage(firstSnapshot + " is missing\nnothing can be restored");
        }
    }

    @Test
    void joinsPiecesAndNamesOneThatIsMissing() throws Exception {
        byte[] whole = Files.readAllBytes(changes.getLast());
        Files.write(changes.getLast(), Arrays.copyOf(whole, 10));
        for (int offset = 0; offset < whole.length; offset += 400) {
            Files.write(
                    Path.of(changes.getLast() + "." + offset),
                    Arrays.copyOfRange(whole, offset, Math.min(offset + 400, whole.length)));
        }
        try (BackupDestination destination = open()) {
            assertThat(keys(destination, destination.latest())).isEqualTo(39);
        }

        Files.delete(Path.of(changes.getLast() + ".400"));

        try (BackupDestination destination = open()) {
            assertThatThrownBy(destination::latest)
                    .hasMessageContaining("part " + changes.getLast().getFileName() + ".400 is missing");
        }
    }

    @Test
    void prunesOnlyTheChangesThatNoKeptSnapshotNeeds() throws Exception {
        LocalStorage storage = new LocalStorage(directory);

        Pruning.of(storage, storage.newestFirst(), new Retention(1, Duration.ZERO), time(100), new StateDirectory(home))
                .apply();

        assertThat(changes).filteredOn(Files::exists).containsExactly(changes.get(2), changes.get(3));
        try (BackupDestination destination = open()) {
            assertThat(destination.verify().problems()).isEmpty();
            assertThat(spans(destination.verify())).isEqualTo("25-40");
            assertThat(keys(destination, destination.atRevision(26))).isEqualTo(25);
        }
    }

    private BackupDestination open() throws InterruptedException {
        return new BackupDestination(new LocalStorage(directory), new StateDirectory(home));
    }

    private static long keys(BackupDestination destination, RestorePoint point) throws InterruptedException {
        return destination.snapshot(point).file().inspect().status().liveKeys();
    }

    private static String spans(DestinationSurvey survey) {
        return survey.spans().stream()
                .map(span -> span.firstRevision() + "-" + span.lastRevision())
                .collect(Collectors.joining(" "));
    }
}
