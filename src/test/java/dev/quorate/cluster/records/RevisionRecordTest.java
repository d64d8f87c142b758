package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.session.health.SizeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevisionRecordTest {

    @Test
    void ignoresRevisionsOfAFormerClusterAndThoseSeenAfterTheQuestion() {
        var record = new RevisionRecord(Path.of("revision"), Instant.ofEpochSecond(100), 5);
        List<SizeLog.Entry> seen = List.of(entry(50, 9000), entry(110, 70), entry(150, 1), entry(200, 8000));

        assertThat(record.highest(seen, Instant.ofEpochMilli(200_300)).revision())
                .isEqualTo(70);
    }

    @Test
    void aDamagedRecordCountsAsNone(@TempDir Path directory) throws IOException {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory);
        RevisionRecord.write(clusterDirectory, 7);
        assertThat(RevisionRecord.of(clusterDirectory))
                .map(RevisionRecord::revision)
                .contains(7L);

        Files.writeString(clusterDirectory.state(StateFile.REVISION).path(), "seven");

        assertThat(RevisionRecord.of(clusterDirectory)).isEmpty();
    }

    private static SizeLog.Entry entry(long second, long revision) {
        return new SizeLog.Entry(Instant.ofEpochSecond(second), revision, 0, 0);
    }
}
