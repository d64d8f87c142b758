package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnEndpointsTest {
    private static final long ID = 7;
    private static final String DEFAULT = "http://localhost:2380";

    @TempDir
    private Path home;

    @Test
    void anUnrelatedClusterDoesNotCountEvenIfTheContextHasItsEndpoint() {
        assertThat(counts("saved:2379", 8, "https://10.9.9.9:2380")).isFalse();
        assertThat(counts("saved:2379", 8, DEFAULT)).isFalse();
    }

    @Test
    void anotherClusterOnTheSameHostDoesNotCount() {
        assertThat(counts("10.0.0.1:4379", 8, "https://10.0.0.1:4380")).isFalse();
    }

    @Test
    void membersThatHaveStartedEmptyWithANewIdCount() {
        assertThat(counts("10.0.0.1:2379", 8, DEFAULT)).isTrue();
        assertThat(counts("balancer:2379", 8, "https://10.0.0.1:2380")).isTrue();
    }

    @Test
    void theIdSufficesUnlessItComesFromEtcdsDefaults() {
        assertThat(counts("moved:2379", ID, "https://moved:2380")).isTrue();
        assertThat(counts("other:2379", ID, DEFAULT)).isFalse();
        assertThat(counts("saved:2379", ID, DEFAULT)).isTrue();
    }

    private boolean counts(String endpoint, long clusterId, String peerUrl) {
        var directory = new ClusterDirectory(home);
        new SeenRevision(directory).raiseTo(new ResponseHeader(ID, 1, 100, 5));
        ClusterSpec spec = ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")));
        return new OwnEndpoints(directory, () -> Optional.of(spec), new Endpoint("saved:2379")::equals)
                .include(
                        new Endpoint(endpoint),
                        clusterId,
                        List.of(new Member(1, "etcd1", List.of(peerUrl), List.of(), false)));
    }
}
