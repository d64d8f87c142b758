package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFilesTest {

    @TempDir
    private Path directory;

    @Test
    void thePracticeClusterIsMeantOnlyAloneOrInUse() throws IOException {
        ClusterFiles files = new ClusterFiles(directory);
        add("sandbox");
        assertThat(files.meant(Optional.empty())).contains(files.of("sandbox"));

        add("prod");
        assertThat(files.meant(Optional.empty())).contains(files.of("prod"));
        assertThat(files.meant(Optional.of("sandbox"))).contains(files.of("sandbox"));
        assertThat(files.meant(Optional.of("connected"))).isEmpty();

        add("test");
        assertThat(files.meant(Optional.empty())).isEmpty();
    }

    private void add(String cluster) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve(cluster)).resolve("cluster.yaml"), "name: " + cluster);
    }
}
