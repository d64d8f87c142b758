package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.OpenSsl;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real cluster with one CA for clients and another for peers is changed and repaired, and no certificate crosses over. */
@Timeout(400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SeparateAuthoritiesIT {

    @TempDir
    private static Path home;

    private static LocalCluster cluster;
    private static Path pki;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.of(home, 3)
                .changed(spec -> spec.withCertificates(
                        spec.certificates().withPeerAuthority(Optional.of(CertificatesSpec.Authority.OF_PEERS))));
        cluster.up();
        pki = cluster.known().clusterDirectory().pki();
        program().scriptSucceeds("cluster up lab --yes; put kept value");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void eachCaSignsOnlyItsOwn() throws Exception {
        assertSeparate();
        assertThat(program().scriptSucceeds("pki list; pki lint").output())
                .contains("peer-ca", "etcd1-peer", "etcd1-server");
        assertThat(program().runScript("pki issue etcd1-peer").error())
                .anyMatch(line -> line.contains("a separate CA for peers"));
    }

    @Test
    @Order(1)
    void refusesToMergeThemInARunningCluster() throws Exception {
        Path file = cluster.known().clusterDirectory().file();
        String text = Files.readString(file);
        try {
            Files.writeString(file, text.replaceFirst("  peer-authority:\n(    .*\n)*", ""));

            assertThat(program().runScript("cluster up --yes").error())
                    .anyMatch(line -> line.contains("cannot be added or removed"));
        } finally {
            Files.writeString(file, text);
        }
    }

    @ParameterizedTest
    @Order(2)
    @Tag("long")
    @ValueSource(
            strings = {
                "pki renew --all --install --yes",
                "cluster restart --soak 0s --yes",
                "member replace etcd2 --yes",
                "recover member etcd3 --yes",
                "snapshot save HOME/saved.db; recover restore HOME/saved.db --yes",
            })
    void staySeparateAfter(String line) throws Exception {
        program().scriptSucceeds(line.replace("HOME", home.toString()));

        assertSeparate();
    }

    @Test
    @Order(3)
    @Tag("long")
    void aNewMemberGetsBoth() throws Exception {
        NodeSpec added = NodeSpec.of(
                "etcd4", cluster.known().spec().members().getFirst().address().replaceFirst("1$", "4"));
        cluster.changed(spec -> spec.withMembers(
                Stream.concat(spec.members().stream(), Stream.of(added)).toList()));

        program().scriptSucceeds("cluster grow etcd4=" + added.address() + " --yes");

        assertSeparate();
    }

    @Test
    @Order(4)
    void repairsExpiredPeerCertificatesWithThePeerCa() throws Exception {
        PkiStore past = PkiStore.at(pki.resolve("peer"), Clock.offset(Clock.systemUTC(), Duration.ofDays(-4000)));
        var renewals = new StoreRenewals(past);
        renewals.renew(renewals.renewAuthority(past.authority(PkiStore.NO_PASSPHRASE)), past.certificates(), false);
        for (NodeSpec member : cluster.known().spec().members()) {
            cluster.install(member);
        }
        cluster.close();

        program().scriptSucceeds("recover certificates --yes");

        assertSeparate();
    }

    @Test
    @Order(5)
    void addsACaOnlyForTheKeyThatIsLost() throws Exception {
        String ofPeers = Files.readString(pki.resolve("peer/ca.crt"));
        Path old = copyOfClient();
        Files.delete(pki.resolve("ca.key"));

        program().scriptSucceeds("recover certificates --new-ca --yes");

        assertThat(pki.resolve("peer/ca.crt")).hasContent(ofPeers);
        assertThat(cluster.known().spec().members())
                .allMatch(member -> reads(member, old.resolve("ca.crt"), old.resolve("client")));
        assertSeparate();
    }

    @Test
    @Order(6)
    @Tag("long")
    void aRotationEndsTheTrustInTheFormerCa() throws Exception {
        NodeSpec member = cluster.known().spec().members().getFirst();
        Path old = copyOfClient();
        assertThat(reads(member, pki.resolve("ca.crt"), old.resolve("client"))).isTrue();

        program().scriptSucceeds("pki rotate-ca --soak 0s --yes");

        assertThat(reads(member, pki.resolve("ca.crt"), old.resolve("client"))).isFalse();
        assertSeparate();
    }

    private static Path copyOfClient() throws IOException {
        Path copy = Files.createTempDirectory(home, "old");
        for (String name : List.of("ca.crt", "client.crt", "client.key")) {
            Files.copy(pki.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    private static void assertSeparate() throws InterruptedException {
        ClusterSpec spec = cluster.known().spec();
        for (NodeSpec member : spec.members()) {
            ClusterCertificates files = new ClusterCertificates(
                    spec.below(cluster.host(member.name()).root()));
            Path server = files.server(member).certificate();
            Path peer = files.peer(member).certificate();
            OpenSsl.assertVerifies(files.authority(), server, "sslserver");
            OpenSsl.assertVerifies(files.peerAuthority(), peer, "sslclient");
            assertThat(OpenSsl.run("verify", "-CAfile", files.peerAuthority(), server)
                            .status())
                    .isNotZero();
            assertThat(OpenSsl.run("verify", "-CAfile", files.authority(), peer).status())
                    .isNotZero();
            assertThat(reads(member, pki.resolve("ca.crt"), pki.resolve("client")))
                    .isTrue();
        }
        assertThat(reads(spec.members().getFirst(), pki.resolve("ca.crt"), pki.resolve("peer/etcd1-peer")))
                .isFalse();
    }

    /** @param client its certificate and key, without their extensions */
    private static boolean reads(NodeSpec member, Path authority, Path client) {
        return Shell.run(
                        home,
                        List.of(
                                "sh",
                                "-c",
                                "\"$@\" 2>&1 || true",
                                "sh",
                                EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(),
                                "--endpoints=https://%s:2379".formatted(member.address()),
                                "--command-timeout=3s",
                                "--cacert=" + authority,
                                "--cert=" + client + ".crt",
                                "--key=" + client + ".key",
                                "get",
                                "kept"))
                .contains("kept\nvalue");
    }

    private static Program program() {
        return new Program(home).findingEtcd();
    }
}
