package dev.quorate.change.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.testing.CertifiedMembers;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a revocation writes. RevocationListIT shows that etcd then refuses the certificates. */
class RevocationTest {

    private static final Path LIST = Path.of("/etc/etcd/ca.crl");

    @TempDir
    private Path home;

    @Test
    void everyHostGetsTheNewSerialAndThoseThatOnlyAnotherHostKnew() throws Exception {
        OperationContext cluster =
                cluster("configuration: {options: {client-crl-file: %1$s, peer-crl-file: %1$s}}".formatted(LIST));
        var earlier = new RevocationList.Entry(BigInteger.ONE, Instant.EPOCH, RevocationReason.UNSPECIFIED);
        byte[] list = new StoreRevocations(cluster.pki()).current(List.of(earlier));
        cluster.all().getLast().host().files().write(LIST, list, FileAccess.PUBLIC);

        for (Stage writing : revocation(cluster).stages().subList(0, 2)) {
            apply(writing);
        }

        for (NodeLayout member : cluster.all()) {
            assertThat(RevocationList.parse(member.host().files().read(LIST)).orElseThrow())
                    .extracting(RevocationList.Entry::serial)
                    .containsExactlyInAnyOrder(BigInteger.ONE, BigInteger.TWO);
        }
    }

    @Test
    void failsIfAPortCannotBeShownToRefuseTheCertificate() throws Exception {
        try (var port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                port.accept().close();
                return true;
            }));
            OperationContext cluster =
                    cluster("token: prod").with(_ -> new ClusterText("""
                    name: prod
                    members: [{name: etcd1, address: 127.0.0.1}]
                    configuration: {ports: {client: %d}, tls: {peers: none}, options: {client-crl-file: %s}}
                    """.formatted(port.getLocalPort(), LIST)));
            List<Stage> stages = revocation(cluster.only(cluster.all())).stages();
            apply(stages.getFirst());

            assertThatThrownBy(() -> apply(stages.get(2))).hasMessageContaining("could not be checked");
        }
    }

    @Test
    void isRefusedIfTheMembersReadNoList() throws Exception {
        assertThatThrownBy(revocation(cluster("token: prod"))::requirePossible)
                .hasMessageContaining("reads no revocation list");
    }

    @Test
    void theCertificatesOfAMemberThatLeavesAreRetired() throws Exception {
        OperationContext cluster = cluster("token: prod");
        String serial = cluster.pki().require("etcd2-peer").certificate().serialText();
        OperationContext staying = cluster.with(text -> text.withoutMember("etcd2"));

        apply(RetireCertificates.of(staying, cluster.all().getLast(), PkiStore.NO_PASSPHRASE));

        assertThat(cluster.pki().byName()).containsKey("etcd1-peer").doesNotContainKeys("etcd2-peer", "etcd2-server");
        assertThat(new StoreRevocations(cluster.pki()).serials()).contains(serial);
    }

    private static void apply(Stage stage) throws InterruptedException {
        for (Step step : stage.steps()) {
            step.apply();
        }
    }

    private static Revocation revocation(OperationContext cluster) {
        var request = new Revocation.Request(
                Map.of("2", "alice"),
                RevocationReason.UNSPECIFIED,
                StoreRevocations.LIST_VALIDITY,
                List.of(),
                PkiStore.NO_PASSPHRASE);
        return new Revocation(cluster, ClusterAuthority.ofClients(cluster.spec()), request);
    }

    private OperationContext cluster(String settings) throws IOException {
        String text = """
                name: prod
                members:
                  - {name: etcd1, address: 10.0.0.1}
                  - {name: etcd2, address: 10.0.0.2}
                """ + settings;
        KnownCluster known = KnownCluster.of(
                ClusterDocument.parse(home.resolve("cluster.yaml"), text), new ClusterDirectory(home.resolve("prod")));
        List<NodeLayout> all = CertifiedMembers.of(known.pki(Clock.systemUTC()), settings);
        Map<String, Host> hosts = all.stream().collect(Collectors.toMap(NodeLayout::name, NodeLayout::host));
        var tools = new OperationTools(
                new FakeHost("here"), null, _ -> new FakeCluster(), new WorkingClock(Clock.systemUTC()), null);
        return new OperationContext(
                known, all, all, member -> hosts.get(member.name()), tools, _ -> Optional.empty(), "");
    }
}
