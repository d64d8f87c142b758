package dev.quorate.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.etcd.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesInUseTest {

    private static final ClusterSpec SPEC =
            ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "127.0.0.1"), NodeSpec.of("etcd2", "127.0.0.2")));

    @TempDir
    private static Path directory;

    private final TestCertificates certificates = new TestCertificates(directory);

    @Test
    void acceptsACertificateThatThePeersTrustAndThatCoversThePeerUrl() throws Exception {
        assertThat(obstacles(certificates.peer())).isEmpty();
    }

    @Test
    void judgesByTheAuthorityOnThePeersHostsNotByItsOwn() throws Exception {
        assertThat(obstacles(certificates.foreignClient()))
                .singleElement()
                .asString()
                .contains("is not signed by a CA that the other members (etcd2) trust");
    }

    @Test
    void findsACertificateForAnotherAddress() throws Exception {
        assertThat(obstacles(certificates.misnamedServer()))
                .singleElement()
                .asString()
                .contains("is not valid for 127.0.0.1");
    }

    @Test
    void findsAPeerCertificateThatIsOnlyForServers() throws Exception {
        assertThat(obstacles(certificates.serverOnly()))
                .singleElement()
                .asString()
                .contains("does not have the usage clientAuth");
    }

    @Test
    void findsACaFileThatAcceptsNoPeer() throws Exception {
        TestCertificates.Pair own = certificates.peer();

        assertThat(obstacles(new TestCertificates.Pair(own.certificate(), own.key(), certificates.foreignAuthority())))
                .singleElement()
                .asString()
                .contains("does not have the CA of the other members (etcd2)");
    }

    @Test
    void findsAServerCertificateForAnotherAddress() throws Exception {
        assertThat(new CertificatesInUse(member(0, certificates.server())).forClients())
                .isEmpty();
        assertThat(new CertificatesInUse(member(0, certificates.misnamedServer()))
                        .forClients()
                        .orElseThrow()
                        .what())
                .contains("server.crt is not valid for 127.0.0.1, the host in its client URL");
    }

    private List<String> obstacles(TestCertificates.Pair own) throws Exception {
        NodeLayout first = member(0, own);
        return new CertificatesInUse(first)
                .obstacles(List.of(first, member(1, certificates.peer()))).stream()
                        .map(HostFact::what)
                        .toList();
    }

    private static NodeLayout member(int index, TestCertificates.Pair pair) throws IOException {
        NodeSpec member = SPEC.members().get(index);
        var paths = new ClusterCertificates(SPEC);
        FakeHost host = new FakeHost(member.name())
                .withFile(paths.peer(member).certificate(), Files.readString(pair.certificate()), FileAccess.PUBLIC)
                .withFile(paths.server(member).certificate(), Files.readString(pair.certificate()), FileAccess.PUBLIC)
                .withFile(paths.peerAuthority(), Files.readString(pair.authority()), FileAccess.PUBLIC);
        return new NodeLayout(SPEC, member, host, MemberSettings.State.NEW, true);
    }
}
