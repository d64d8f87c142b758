package dev.quorate.feature.observe.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientNotice;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code clients} and the plans recognize from keys and leases, in which the releases of etcd differ. */
class RecognizedApplicationsIT {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void seesARunningPatroniAndAClusterForEvents(String version) {
        try (EtcdCluster cluster = EtcdCluster.of(version).start();
                EtcdClient client = new GrpcClients().connect(cluster.longTimeoutSettings())) {
            run(cluster, "put /service/a/initialize 7");
            run(
                    cluster,
                    "put /service/a/members/x {} --lease "
                            + Long.toHexString(client.leases().grant(900, 0).id()));
            run(cluster, "put /registry/events/default/a x");

            assertThat(run(cluster, "clients"))
                    .contains("Patroni, /service/a/, 1 key with a lease", "Kubernetes, /registry/");
            assertThat(ApplicationSurvey.of(client).discovery()).hasMinutes(5);
            assertThat(aboutMove(client))
                    .contains("--etcd-servers-overrides to http://c:2379;http://d:2379")
                    .doesNotContain("set --etcd-servers to");

            run(cluster, "put /registry/namespaces/default x");

            assertThat(aboutMove(client))
                    .contains("set --etcd-servers to http://c:2379,http://d:2379")
                    .doesNotContain("overrides");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5})
    void seesAPatroniThatUsesTheV2Api(String version) throws Exception {
        try (EtcdCluster cluster = EtcdCluster.of(version).with("--enable-v2").start();
                HttpClient patroni = HttpClient.newHttpClient()) {
            for (String key :
                    List.of("initialize?value=7", "members/x?value=x&ttl=900", "config?value=%7B%22pause%22:true%7D")) {
                URI url = URI.create(
                        "http://" + cluster.endpoints().getFirst().authority() + "/v2/keys/my%20db/a/" + key);
                patroni.send(
                        HttpRequest.newBuilder(url)
                                .PUT(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
            }

            assertThat(run(cluster, "clients")).contains("Patroni, '/my db/a/', 1 key with a lease; paused");
        }
    }

    private static String aboutMove(EtcdClient client) {
        List<String> urls = List.of("http://c:2379", "http://d:2379");
        var move = new AddressChange(List.of("http://a:2379"), urls, Set.of(), urls);
        return String.join("\n", new ClientNotice(move, ApplicationSurvey.of(client)).lines());
    }

    private String run(EtcdCluster cluster, String command) {
        return new Program(home)
                .withTimeouts("20s", "20s")
                .commandSucceeds(command + " --endpoints " + cluster.endpoints().getFirst())
                .text();
    }
}
