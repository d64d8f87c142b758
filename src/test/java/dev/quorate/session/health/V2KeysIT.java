package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class V2KeysIT {

    @Test
    void findsKeysOnlyAfterAClientHasWrittenOne() throws Exception {
        try (EtcdCluster cluster =
                        EtcdCluster.of(EtcdBinaries.V3_5).with("--enable-v2").start();
                EtcdClient client = new GrpcClients().connect(cluster.longTimeoutSettings());
                HttpClient patroni = HttpClient.newHttpClient()) {
            Endpoint endpoint = cluster.endpoints().getFirst();
            assertThat(V2Keys.at(client, endpoint)).isEqualTo(V2Keys.NONE);

            URI key = URI.create("http://" + endpoint.authority() + "/v2/keys/service/pg/leader?value=db1");
            patroni.send(
                    HttpRequest.newBuilder(key)
                            .PUT(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.discarding());

            assertThat(V2Keys.warning(client, endpoint).orElseThrow())
                    .startsWith("the cluster has keys of the v2 API (/service), which no snapshot contains");
            assertThat(client.page(endpoint, "/no-such-page")).isEmpty();
        }
    }
}
