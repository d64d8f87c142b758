package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.home.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedElsewhereTest {
    @Test
    void aFileIsMentionedWhileItExistsAndIsNewer(@TempDir Path cluster, @TempDir Path other) throws IOException {
        var saved = new SavedElsewhere(new ClusterDirectory(cluster));
        Path file = Files.createFile(other.resolve("b.db"));
        var old = new LastSnapshot(Path.of("a.db"), Instant.EPOCH, 5);

        saved.remember(file);
        saved.remember(Files.createFile(cluster.resolve("own.db")));

        assertThat(saved.newerThan(old)).contains(file);
        assertThat(saved.newerThan(new LastSnapshot(Path.of("a.db"), Instant.MAX, 5)))
                .isEmpty();
        Files.delete(file);
        assertThat(saved.newerThan(old)).isEmpty();
    }
}
