package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.testing.LocalCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class RevisionGapIT {

    @Test
    void aMemberIsBehindOnlyIfALinearizableReadLacksTheRevisionToo(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 2)) {
            cluster.up();
            try (EtcdClient client = cluster.connect()) {
                Endpoint first = client.endpoints().getFirst();
                Endpoint second = client.endpoints().getLast();
                EndpointStatus lagging = client.maintenance().status(second);
                long written = client.keys()
                        .put(PutRequest.of(Bytes.of("a"), Bytes.of("1")))
                        .header()
                        .revision();

                List<Endpoint> unconfirmed = new ArrayList<>();
                RevisionGap lag =
                        RevisionGap.of(client, Map.of(first, at(written, lagging), second, lagging), unconfirmed::add);
                RevisionGap gap = RevisionGap.of(
                        client, Map.of(first, at(written + 1, lagging), second, lagging), unconfirmed::add);

                assertThat(unconfirmed).isEmpty();
                assertThat(lag.exists()).isFalse();
                assertThat(gap.behind()).isEqualTo(Map.of(second, written));
            }
        }
    }

    /** The status of another member of the same cluster. */
    private static EndpointStatus at(long revision, EndpointStatus other) {
        var header = new ResponseHeader(other.header().clusterId(), 1, revision, other.raftTerm());
        return new EndpointStatus(header, other.version(), 0, 0, other.leader(), 0, 0, 0, false, List.of());
    }
}
