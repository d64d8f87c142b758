package dev.quorate.change.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.RuntimeContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRuntimeIT {

    @Test
    void keepsTheContractOfARuntime(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();

            new RuntimeContract(cluster.layout("etcd3")).check();

            assertThat(cluster.up().obstacles().none()).isTrue();
        }
    }
}
