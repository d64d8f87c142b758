package dev.quorate.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFrames;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first series runs from minute 3 to minute 20. Then the clock is set back, and the second one begins at minute 2. */
class ClockChangeTest {
    @TempDir
    Path directory;

    @TempDir
    Path home;

    private WrittenDestination written;

    @BeforeEach
    void write() throws Exception {
        written = new WrittenDestination(directory);
        written.snapshot(3);
        written.changes(1, 3, 20, false);
        Instant series = WrittenDestination.START.plusMillis(1);
        written.snapshot(new SnapshotName(series, 50, WrittenDestination.time(2)), WrittenDestination::revision);
        String name = new ChangeFileName(series, 1, 50, WrittenDestination.time(2)).text();
        Path file = Files.write(
                directory.resolve(name), ChangeFrames.beginning(new ChangeHeader(name, "prod", 7, "test", "", "")));
        var heartbeat = new ChangeBatch(new BackupPosition(50, WrittenDestination.time(30), 0, 0), List.of(), Map.of());
        Files.write(file, ChangeFrames.batch(heartbeat), StandardOpenOption.APPEND);
    }

    @Test
    void aTimeThatTheClockShowedTwiceMeansTheEarlierState() throws Exception {
        try (BackupDestination destination = open()) {
            assertThat(destination
                            .at(WrittenDestination.time(10).plusSeconds(30))
                            .revision())
                    .isEqualTo(10);
            assertThat(destination.latest().revision()).isEqualTo(50);
        }
    }

    @Test
    void refusesSuchATimeIfOnlyTheLaterSeriesHasIt() throws Exception {
        try (BackupDestination destination = open()) {
            assertThatThrownBy(() -> destination.at(WrittenDestination.time(2).plusSeconds(30)))
                    .isInstanceOfSatisfying(OperatorException.class, refused -> {
                        assertThat(refused.failure().what()).contains("is ambiguous");
                        assertThat(refused.failure().hint()).contains("--rev 50");
                    });
        }
    }

    @Test
    void warnsOfTheClockAtLaterTimes() throws Exception {
        try (BackupDestination destination = open()) {
            assertThat(destination.at(WrittenDestination.time(25)).warnings())
                    .singleElement()
                    .asString()
                    .contains("clock was set back");
        }
    }

    @Test
    void stillWarnsWhenTheEarlierSeriesHasBeenPruned(@TempDir Path pruned) throws Exception {
        new WrittenDestination(pruned)
                .snapshot(
                        new SnapshotName(WrittenDestination.time(20), 50, WrittenDestination.time(2)),
                        WrittenDestination::revision);

        try (var destination = new BackupDestination(new LocalStorage(pruned), new StateDirectory(home))) {
            assertThat(destination.at(WrittenDestination.time(10)).warnings())
                    .anyMatch(warning -> warning.contains("clock was set back"));
        }
    }

    private BackupDestination open() throws InterruptedException {
        return new BackupDestination(new LocalStorage(directory), new StateDirectory(home));
    }
}
