package dev.quorate.feature.data.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.cluster.statefulset.FakeKubectl;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiServerVersionTest {

    @Test
    void theVersionCountsOnlyIfKubectlReachesTheSameCluster(@TempDir Path directory) throws Exception {
        Kubectl kubectl = new FakeKubectl(directory)
                .with("namespace", "u1")
                .with("--raw", "{\"gitVersion\": \"v1.35.2+k3s1\"}")
                .kubectl();

        assertThat(ApiServerVersion.minor(kubectl, "u1")).contains(35);
        assertThat(ApiServerVersion.minor(kubectl, "u2")).isEmpty();
    }
}
