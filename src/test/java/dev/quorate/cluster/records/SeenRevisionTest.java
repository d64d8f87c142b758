package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.RevisionRecord.Break;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeenRevisionTest {

    private ClusterDirectory directory;
    private SeenRevision seen;

    @BeforeEach
    void seeTheCluster(@TempDir Path home) {
        directory = new ClusterDirectory(home);
        RevisionRecord.write(directory, 0);
        seen = new SeenRevision(directory);
        seen.raiseTo(new ResponseHeader(1, 1, 100, 5));
    }

    @Test
    void aClusterThatHasGoneOnContradictsNothing() {
        assertThat(contradicting(1, 200, 6)).isEmpty();
    }

    @Test
    void aHigherRevisionHidesNeitherAnotherIdNorALowerTerm() {
        seen.raiseTo(new ResponseHeader(2, 1, 200, 5));
        seen.raiseTo(new ResponseHeader(1, 1, 200, 2));

        assertThat(contradicting(2, 200, 5)).map(RevisionRecord::broken).contains(Break.OTHER_ID);
        assertThat(contradicting(1, 200, 2)).map(RevisionRecord::broken).contains(Break.LOWER_TERM);
    }

    @Test
    void aLossStaysOnRecordUntilItsFileIsDeleted() throws IOException {
        RevisionRecord earlier = contradicting(1, 10, 5).orElseThrow();
        seen.markFallen(earlier);
        seen.raiseTo(new ResponseHeader(1, 1, 200, 6));

        assertThat(contradicting(1, 200, 6))
                .contains(new RevisionRecord(earlier.file(), earlier.time(), 100, true, Break.FELL));
        Files.delete(earlier.file());
        assertThat(contradicting(1, 200, 6)).isEmpty();
    }

    @Test
    void readsARecordWithoutATerm() throws IOException {
        Files.writeString(seen.of(1).orElseThrow().file(), "300\n");

        assertThat(contradicting(1, 200, 1)).map(RevisionRecord::revision).contains(300L);
    }

    private Optional<RevisionRecord> contradicting(long clusterId, long revision, long term) {
        return seen.contradicting(new ResponseHeader(clusterId, 1, revision, term), Instant.MAX);
    }
}
