package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A session has the endpoints of two clusters, and nothing is on record about either. */
@Timeout(120)
class SameClusterIT {
    @TempDir
    private Path home;

    @Test
    void failsRatherThanContinueWithTheOtherCluster() {
        try (EtcdCluster one = EtcdCluster.of(EtcdBinaries.V3_5).start();
                EtcdCluster other = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            List<Endpoint> both =
                    List.of(one.endpoints().getFirst(), other.endpoints().getFirst());
            EtcdSettings settings = one.longTimeoutSettings().withEndpoints(both);
            try (EtcdClient client =
                    new GrpcClients().connect(settings, new RecordedRetirements(new StateDirectory(home)))) {
                client.keys().put(put("first"));
                boolean inOne = IndependentClient.missing(one.settings(), List.of("first"))
                        .isEmpty();
                EtcdCluster used = inOne ? one : other;
                EtcdCluster unused = inOne ? other : one;

                client.maintenance().status(unused.endpoints().getFirst());
                client.keys().put(put("second"));
                used.server(0).kill();

                assertThatThrownBy(() -> client.keys().range(RangeRequest.HEALTH))
                        .hasMessageContaining("but this session has been using cluster");
                assertThatThrownBy(() -> client.keys().put(put("third"))).hasMessageContaining("no request was sent");
                List<String> keys = List.of("first", "second", "third");
                assertThat(IndependentClient.missing(unused.settings(), keys)).isEqualTo(keys);
            }
        }
    }

    @Test
    void keepsToTheClusterThatItsProbeHasChosen() throws InterruptedException {
        try (EtcdCluster stray = EtcdCluster.of(EtcdBinaries.V3_5).start();
                EtcdCluster main = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            try (EtcdClient client = new GrpcClients().connect(main.longTimeoutSettings())) {
                client.keys().put(put("ahead"));
            }
            List<Endpoint> both =
                    List.of(stray.endpoints().getFirst(), main.endpoints().getFirst());
            for (List<Endpoint> order : List.of(both, both.reversed(), both, both.reversed())) {
                EtcdSettings settings = main.longTimeoutSettings().withEndpoints(order);
                try (EtcdClient client = new GrpcClients().connect(settings)) {
                    ClusterState state = ClusterProbe.require(client, settings.timeouts());

                    assertThat(client.membership().list(false).header().clusterId())
                            .isEqualTo(state.clusterId());
                }
            }
        }
    }

    private static PutRequest put(String key) {
        return PutRequest.of(Bytes.of(key), Bytes.of("1"));
    }
}
