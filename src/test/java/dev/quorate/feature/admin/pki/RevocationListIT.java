package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Logins;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The releases of etcd differ in the encodings of a revocation list that they read. */
class RevocationListIT {

    @TempDir
    private Path home;

    @Test
    void theNewestReleaseReadsTheList() throws Exception {
        followingTheAdviceRefusesOnlyTheRevokedCertificate(EtcdBinaries.V3_7);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6})
    void followingTheAdviceRefusesOnlyTheRevokedCertificate(String version) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1).running(version)) {
            cluster.up();
            Path pki = cluster.known().clusterDirectory().pki();
            Program quorate = new Program(home).findingEtcd();
            assertThat(quorate.scriptSucceeds(
                                    "cluster up lab --yes; pki issue --client app,leaver; pki revoke leaver --yes")
                            .errorText())
                    .contains(
                            "still accept revoked certificates",
                            "set configuration.form to flags",
                            "client-crl-file and peer-crl-file");
            assertThat(Logins.works(cluster, pki.resolve("leaver.crt"), pki.resolve("leaver.key")))
                    .isTrue();

            Files.copy(pki.resolve("ca.crl"), cluster.host("etcd1").root().resolve("etc/etcd/ca.crl"));
            Path file = cluster.known().clusterDirectory().file();
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replaceFirst("(?m)^  form: .*\\n", "")
                            .replaceFirst(
                                    "(?m)^  options:",
                                    "  form: flags\n  options:\n    client-crl-file: /etc/etcd/ca.crl\n    peer-crl-file: /etc/etcd/ca.crl"));
            assertThat(quorate.scriptSucceeds("cluster up --yes --allow-outage; pki crl")
                            .errorText())
                    .doesNotContain("still accept");

            assertThat(Logins.works(cluster, pki.resolve("app.crt"), pki.resolve("app.key")))
                    .isTrue();
            assertThat(Logins.works(cluster, pki.resolve("leaver.crt"), pki.resolve("leaver.key")))
                    .isFalse();
            assertThat(peerPortAccepts(cluster, pki, "app")).isTrue();
            assertThat(peerPortAccepts(cluster, pki, "leaver")).isFalse();
        }
    }

    private static boolean peerPortAccepts(LocalCluster cluster, Path pki, String name) {
        var tls = new EtcdSettings.Tls(
                Optional.of(pki.resolve("ca.crt")),
                Optional.of(pki.resolve(name + ".crt")),
                Optional.of(pki.resolve(name + ".key")),
                false);
        var port = new Endpoint(
                "https://%s:2380".formatted(cluster.layout("etcd1").member().address()));
        try (EtcdClient client = new GrpcClients().connect(cluster.settings().withTls(tls))) {
            return client.peerHash(port, 0, Duration.ofSeconds(10)).isPresent();
        }
    }
}
