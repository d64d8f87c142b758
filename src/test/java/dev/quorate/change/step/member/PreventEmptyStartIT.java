package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreventEmptyStartIT {

    @Test
    void aClusterIsNotUpUntilItsGuardIsWritten(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 1)) {
            Path configuration = cluster.layout("etcd1").node().configuration().file();
            Path obstacle = Files.createDirectories(Path.of(configuration + ".quorate-new"));

            assertThatThrownBy(cluster::up).hasStackTraceContaining("cannot change how the member starts");

            Files.move(obstacle, directory.resolve("obstacle"));
            cluster.up();
            assertThat(configuration).content().containsPattern("initial-cluster-state: .?existing");
        }
    }
}
