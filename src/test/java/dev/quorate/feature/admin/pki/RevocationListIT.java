package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Logins;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revocation succeeds only if the members refuse the certificate, and never locks out a member or the operator. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RevocationListIT {

    @TempDir
    static Path home;

    @StartedCluster
    private static LocalCluster cluster;

    @Test
    @Order(1)
    void aClusterWithoutAListIsToldHowToGetOne() throws Exception {
        new Program(home).findingEtcd().scriptSucceeds("cluster up lab --yes; pki issue --client app,alice,bob,carol");
        String refusal = program().commandFails("pki revoke alice").errorText();
        assertThat(refusal).contains("reads no revocation list");
        assertThat(program().commandSucceeds("pki list").output()).doesNotContain("revo");

        program().commandSucceeds(refusal.replaceFirst("(?s).*run '(cluster up [^']*)'.*", "$1 --yes"));
        program().commandSucceeds("pki revoke alice --dry-run");
        assertThat(works("alice")).isTrue();
        program().commandSucceeds("pki revoke alice");

        assertThat(works("alice")).isFalse();
        assertThat(works("app")).isTrue();
        assertThat(peerPortAccepts("alice")).isFalse();
        assertThat(peerPortAccepts("app")).isTrue();
        assertThat(program().commandSucceeds("pki list").text())
                .contains("revoked")
                .doesNotContain("pending");
    }

    @Test
    @Order(2)
    void aMachineThatKnowsNoEarlierRevocationKeepsThemAndNeedsNoKey(@TempDir Path keys) throws Exception {
        Path index = pki().resolve("index.jsonl");
        Files.write(
                index,
                Files.readAllLines(index).stream()
                        .filter(line -> !line.contains("\"revoked\"") && !line.contains("\"bob\""))
                        .toList());
        Files.delete(pki().resolve("ca.crl"));
        Path key = Files.copy(pki().resolve("bob.key"), keys.resolve("bob.key"));
        Files.delete(pki().resolve("bob.key"));

        program().commandSucceeds("pki revoke " + pki().resolve("bob.crt"));

        assertThat(Logins.works(cluster, pki().resolve("bob.crt"), key)).isFalse();
        assertThat(works("alice")).isFalse();
    }

    @Test
    @Order(3)
    void aMemberThatIsDownFailsTheCommandUntilItIsRepeated() throws Exception {
        Node down = cluster.layout("etcd3").node();
        down.services().stop(down.service());

        assertThat(program().commandFails("pki revoke carol").errorText())
                .contains("port of etcd3 does not answer", "until 'pki revoke carol' succeeds");
        assertThat(program().commandSucceeds("pki list").output()).contains("revocation pending");

        program().scriptSucceeds("cluster up --start-only --yes; pki revoke carol");
        assertThat(program().commandSucceeds("pki list").output()).doesNotContain("pending");
    }

    @Test
    @Order(4)
    void aCertificateInUseIsRevokedOnlyAfterItWasReplaced(@TempDir Path old) throws Exception {
        Path certificate = Files.copy(pki().resolve("client.crt"), old.resolve("client.crt"));
        Path key = Files.copy(pki().resolve("client.key"), old.resolve("client.key"));

        assertThat(program().commandFails("pki revoke etcd2-peer").errorText())
                .contains("etcd2 uses the certificate etcd2-peer");
        assertThat(program().commandFails("pki revoke client").errorText())
                .contains("this console uses", "pki renew client --new-key --install", "pki revoke client --earlier");
        program().scriptSucceeds("pki renew client --new-key --install --yes; pki revoke client --earlier; put k v");

        assertThat(Logins.works(cluster, certificate, key)).isFalse();
    }

    @Test
    @Order(5)
    void aShrinkRetiresTheCertificatesAndNoStaleCopyReturns(@TempDir Path stale) throws Exception {
        Shell.run(pki(), List.of("cp", "-a", ".", stale.toString()));
        String serial = store().require("etcd3-peer").certificate().serialText();
        String address = cluster.known().member("etcd3").address();

        program().commandSucceeds("cluster shrink etcd3 --yes");

        assertThat(store().byName()).doesNotContainKeys("etcd3-peer", "etcd3-server");
        assertThat(new StoreRevocations(store()).serials()).contains(serial);
        assertThat(new StoreRevocations(store()).pending()).isEmpty();
        assertThat(program()
                        .scriptSucceeds("pki renew --all --install --yes; pki lint")
                        .text())
                .doesNotContainPattern("(?<!members\\.)etcd3");

        Files.move(pki(), home.resolve("current-pki"));
        Shell.run(stale, List.of("cp", "-a", ".", pki().toString()));
        program().commandSucceeds("cluster grow etcd3=%s --yes".formatted(address));

        assertThat(store().require("etcd3-peer").certificate().serialText()).isNotEqualTo(serial);
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
    }

    @Test
    @Order(6)
    void aShrinkWithoutTheKeyOfTheCaSaysWhatStaysValid() throws Exception {
        Files.delete(store().authorityKeyFile());

        assertThat(program().commandSucceeds("cluster shrink etcd3 --yes").errorText())
                .contains("may still accept the certificates of etcd3", "the CA key is not on this machine");
        assertThat(program().commandSucceeds("pki list").errorText()).contains("etcd3-peer, etcd3-server");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void everyReleaseReadsTheList(String version, @TempDir Path directory) throws Exception {
        try (LocalCluster single = LocalCluster.of(directory, 1).running(version)) {
            Path pki = single.known().clusterDirectory().pki();
            Path file = Files.writeString(
                    directory.resolve("lab.yaml"), single.known().document().text());

            new Program(directory)
                    .findingEtcd()
                    .scriptSucceeds(
                            "cluster up --yes --file " + file + "; pki issue --client app,leaver; pki revoke leaver");

            assertThat(Logins.works(single, pki.resolve("app.crt"), pki.resolve("app.key")))
                    .isTrue();
            assertThat(Logins.works(single, pki.resolve("leaver.crt"), pki.resolve("leaver.key")))
                    .isFalse();
        }
    }

    private static Program program() {
        return new Program(home).findingEtcd().withLeadingOptions(List.of("--cluster", "lab"));
    }

    private static Path pki() {
        return cluster.known().clusterDirectory().pki();
    }

    private static PkiStore store() {
        return cluster.known().pki(Clock.systemUTC());
    }

    private static boolean works(String name) {
        return Logins.works(cluster, pki().resolve(name + ".crt"), pki().resolve(name + ".key"));
    }

    private static boolean peerPortAccepts(String name) {
        var tls = new EtcdSettings.Tls(
                Optional.of(pki().resolve("ca.crt")),
                Optional.of(pki().resolve(name + ".crt")),
                Optional.of(pki().resolve(name + ".key")),
                false);
        var port = new Endpoint(
                "https://%s:2380".formatted(cluster.layout("etcd1").member().address()));
        try (EtcdClient client = new GrpcClients().connect(cluster.settings().withTls(tls))) {
            return client.peerHash(port, 0, Duration.ofSeconds(10)).isPresent();
        }
    }
}
