package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.cluster.home.ClusterDirectory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeenRevisionTest {
    @TempDir
    private Path directory;

    @Test
    void warnsOfAnyFallUntilTheRevisionHasCaughtUp() {
        assertThat(compare("prod", 500)).isEmpty();

        assertThat(compare("prod", 499)).contains(500L);
        assertThat(compare("prod", 499)).isPresent();
        assertThat(compare("test", 499)).isEmpty();
        assertThat(compare("prod", 500)).isEmpty();
    }

    @Test
    void ignoresWhatWasSeenAfterTheQuestionOrBeforeARecovery() {
        compare("prod", 500);

        assertThat(seen("prod").above(new ResponseHeader(1, 1, 499, 1), Instant.EPOCH))
                .isEmpty();
        RevisionRecord.write(seen("prod").cluster(), 0, Instant.now().plusSeconds(5));
        assertThat(compare("prod", 3)).isEmpty();
    }

    @Test
    void comparesAClusterThatHasAnotherIdWithTheLastOneOnRecord() {
        var other = new ResponseHeader(2, 1, 16, 1);
        RevisionRecord.write(seen("prod").cluster(), 0, Instant.EPOCH);
        compare("prod", 500);
        compare("context", 500);

        assertThat(seen("prod").above(other, Instant.MAX))
                .map(RevisionRecord::revision)
                .contains(500L);
        assertThat(seen("context").above(other, Instant.MAX)).isEmpty();
    }

    private Optional<Long> compare(String context, long revision) {
        var header = new ResponseHeader(1, 1, revision, 1);
        seen(context).raiseTo(header);
        return seen(context)
                .above(header, Instant.MAX)
                .filter(earlier -> earlier.isLostAt(revision))
                .map(RevisionRecord::revision);
    }

    private SeenRevision seen(String context) {
        return new SeenRevision(new ClusterDirectory(directory.resolve(context)));
    }
}
