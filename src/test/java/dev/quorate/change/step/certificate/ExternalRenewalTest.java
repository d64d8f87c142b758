package dev.quorate.change.step.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreImports;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.UnitHost;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A colleague, or the tool that built an adopted cluster, changes its certificates after this machine has issued some. */
class ExternalRenewalTest {
    @TempDir
    private Path root;

    private ClusterSpec spec;
    private NodeLayout layout;
    private PkiStore store;

    @BeforeEach
    void issueTenDaysAgo() throws IOException {
        spec = spec("10.0.0.1", "");
        layout = new NodeLayout(spec, spec.members().getFirst(), new UnitHost(root.resolve("units")), State.NEW, true)
                .withAdopted(true);
        store("own", 30)
                .ensureAuthority(ClusterAuthority.ofClients(spec).settings().request());
        issue(store("own", 10), spec);
        store = store("own", 0);
        Files.createDirectory(root.resolve("host"));
        Files.copy(store.authorityFile(), root.resolve("host/ca.crt"));
    }

    @Test
    void aNewerCertificateOfTheSameAuthorityStays() throws Exception {
        install(store, 1, spec);

        assertThat(inspect(Set.of())).isEqualTo(StepState.done());
    }

    @Test
    void aRenewalByQuorateReplacesItAndThePreviewSaysSo() throws Exception {
        install(store, 1, spec);

        assertThat(inspect(Set.of(certificate().source()))).isInstanceOf(StepState.Needed.class);
        issue(store, spec);
        assertThat(inspect(Set.of())).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void anOlderCertificateIsReplaced() throws Exception {
        install(store, 20, spec);

        assertThat(inspect(Set.of())).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aNewerCertificateThatDoesNotWorkIsReplaced() throws Exception {
        PkiStore other = store("other", 30);
        other.ensureAuthority(ClusterAuthority.ofClients(spec).settings().request());
        install(other, 1, spec);
        assertThat(inspect(Set.of())).as("another CA").isInstanceOf(StepState.Needed.class);

        for (ClusterSpec wrong : List.of(
                spec("10.0.0.2", ""),
                spec("10.0.0.1", ", all: {validity: 1d}"),
                spec("10.0.0.1", ", all: {subject: /CN=other}"),
                spec("10.0.0.1", ", loopback-names: [localhost]"))) {
            install(store, 2, wrong);
            assertThat(inspect(Set.of())).as(wrong.toString()).isInstanceOf(StepState.Needed.class);
        }
    }

    @Test
    void aMemberThatQuorateBuiltKeepsANewerCertificateToo() throws Exception {
        install(store, 1, spec);

        assertThat(HostCertificates.of(layout.withAdopted(false), store, store.authorityFile())
                        .wanted())
                .map(NodeFile::target)
                .containsExactly(root.resolve("host/ca.crt"));
    }

    @Test
    void aRenewalHereDoesNotBringBackAKeyThatAColleagueHasReplaced() throws Exception {
        install(store, 1, spec);
        layout = layout.withAdopted(false);

        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), false);
        assertThat(inspect(Set.of()))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("etcd.key was replaced", "--new-key");

        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), true);
        assertThat(inspect(Set.of())).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void anAuthorityThatAColleagueHasAddedStaysUntilARotationThatKnowsIt() throws Exception {
        install(store, 1, spec);
        Path both = Files.writeString(
                root.resolve("host/ca.crt"),
                Files.readString(otherStore().authorityFile()) + Files.readString(store.authorityFile()));
        assertThat(inspect(Set.of()))
                .isInstanceOf(StepState.Done.class)
                .asString()
                .contains("ca.crt is kept", "pki import");

        new StoreImports(store).authority(both, Optional.of(store.authorityKeyFile()), PkiStore.NO_PASSPHRASE);
        assertThat(inspect(Set.of())).isEqualTo(StepState.done());

        AuthorityRotation rotation = beginRotation();
        Files.write(both, Files.readAllBytes(rotation.trusted()));
        rotation.adopt(PkiStore.NO_PASSPHRASE);
        rotation.dropFormer();
        Step step = distribution(store, List.of());
        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);
        step.apply();
        assertThat(PemFiles.certificates(both)).containsExactly(store.authorityCertificate());
    }

    @Test
    void aRotationDoesNotRemoveAnAuthorityThatItDoesNotKnow() throws Exception {
        Files.writeString(
                root.resolve("host/ca.crt"),
                Files.readString(otherStore().authorityFile()) + Files.readString(store.authorityFile()));
        beginRotation();

        assertThat(inspect(Set.of()))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("would lock out its clients");
    }

    @Test
    void aCopyFromTheMiddleOfARotationDoesNotBringBackTheOldAuthority() throws Exception {
        Files.writeString(
                root.resolve("host/ca.crt"),
                PemFiles.certificates(beginRotation().trusted()).getFirst().pem());

        assertThat(inspect(Set.of()))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("continued on another machine");
    }

    @Test
    void anAuthorityThatAColleagueHasRenewedStays() throws Exception {
        install(store, 1, spec);
        Files.writeString(
                root.resolve("host/ca.crt"),
                store.authority(PkiStore.NO_PASSPHRASE).renewed().certificate().pem());

        assertThat(inspect(Set.of())).isEqualTo(StepState.done());
    }

    private AuthorityRotation beginRotation() {
        var rotation = new AuthorityRotation(store, Clock.systemUTC());
        rotation.prepare(spec.certificates().authority().request());
        return rotation;
    }

    @Test
    void theValidAuthorityOfAMemberIsNotReplacedByAnUnrelatedOne() throws Exception {
        install(store, 1, spec);

        for (PkiStore other : List.of(store("empty", 0), otherStore())) {
            assertThat(distribution(other, List.of(layout)).inspect())
                    .isInstanceOf(StepState.Blocked.class)
                    .asString()
                    .contains("ca.crt", "would lock out all clients", "cluster adopt prod --hosts 10.0.0.1");
        }
    }

    @Test
    void anAuthorityThatIsReplacedOnRequestIsKeptWithItsKeys() throws Exception {
        install(store, 1, spec);
        String before = Files.readString(root.resolve("host/ca.crt"));
        Step step = distribution(otherStore(), List.of());

        step.inspect();
        step.apply();

        assertThat(step.notes()).anyMatch(note -> note.contains("had another CA"));
        assertThat(root.resolve("host")).isDirectoryContaining("glob:**/etcd.key.before-quorate-*");
        try (var copies = Files.newDirectoryStream(root.resolve("host"), "ca.crt.before-quorate-*")) {
            assertThat(copies.iterator().next()).hasContent(before);
        }
    }

    @Test
    void aMemberCannotMoveToAnAddressThatItsCertificateLacks() throws Exception {
        install(store, 1, spec);
        ClusterSpec moved =
                spec.withMembers(List.of(NodeSpec.of("etcd1", "10.0.0.9"), NodeSpec.of("etcd2", "10.0.0.2")));
        var there = new NodeLayout(moved, moved.members().getFirst(), layout.host(), State.EXISTING, false);

        assertThat(new CheckCertificates(layout, Clock.systemUTC(), List.of(layout), true).inspect())
                .isEqualTo(StepState.done());
        assertThat(new CheckCertificates(there, Clock.systemUTC()).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("etcd.crt is not valid for 10.0.0.9");
    }

    @Test
    void aMemberCannotJoinPeersThatTrustAnotherAuthority() throws Exception {
        install(store, 1, spec);
        FakeHost host = new FakeHost("etcd2")
                .withFile(
                        root.resolve("host/ca.crt"),
                        Files.readString(otherStore().authorityFile()),
                        FileAccess.PUBLIC);
        var peer = new NodeLayout(spec, NodeSpec.of("etcd2", "10.0.0.2"), host, State.NEW, true);

        assertThat(new CheckCertificates(layout, Clock.systemUTC(), List.of(peer), false).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("is not signed by the CA that etcd2 trusts");
    }

    @Test
    void aKeyThatAColleagueHasReplacedIsNotSignedAgain() throws Exception {
        install(store, 1, spec);
        layout = layout.withAdopted(false);
        var retired = store.require("etcd1").certificate().x509().getPublicKey();
        assertThat(reissues(Set.of())).as("the host keeps what is not renewed").isEmpty();

        reissues(Set.of(certificate().source())).getFirst().apply();

        assertThat(store.require("etcd1").certificate().isOf(retired)).isFalse();
        assertThat(inspect(Set.of())).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aMemberThatAColleagueHasAddedOrMovedGetsACertificateForItsAddress() throws Exception {
        for (NodeSpec member : List.of(NodeSpec.of("etcd4", "10.0.0.4"), NodeSpec.of("etcd1", "10.0.0.9"))) {
            ClusterSpec changed = spec.withMembers(List.of(member));
            layout = new NodeLayout(changed, member, layout.host(), State.NEW, true).withAdopted(true);
            install(store, 1, changed);

            reissues(Set.of(certificate().source())).getFirst().apply();

            assertThat(store.require(member.name()).certificate().covers(member.address()))
                    .isTrue();
        }
    }

    private List<? extends Step> reissues(Set<Path> renewed) {
        return OutdatedCertificates.of(List.of(layout), store, renewed, PkiStore.NO_PASSPHRASE)
                .issue()
                .steps();
    }

    private PkiStore otherStore() {
        PkiStore other = store("other", 0);
        other.ensureAuthority(ClusterAuthority.ofClients(spec).settings().request());
        issue(other, spec);
        return other;
    }

    private Step distribution(PkiStore from, List<NodeLayout> members) {
        return new DistributeCertificates(
                HostCertificates.of(layout, from, ClientSettings.authority(spec, from)), Set::of, members);
    }

    private StepState inspect(Set<Path> awaited) throws InterruptedException {
        return new DistributeCertificates(HostCertificates.of(layout, store, store.authorityFile()), () -> awaited)
                .inspect();
    }

    private NodeFile certificate() {
        return layout.certificates(store.directory(), store.authorityFile()).stream()
                .filter(file -> file.target().endsWith("etcd.crt"))
                .findFirst()
                .orElseThrow();
    }

    /** Puts certificates on the host that the CA of {@code signer} issued elsewhere. */
    private void install(PkiStore signer, int daysAgo, ClusterSpec requested) throws IOException {
        Path copy = Files.createTempDirectory(root, "tool");
        Shell.run(root, List.of("cp", "-a", signer.directory() + "/.", copy.toString()));
        PkiStore elsewhere = store(copy.getFileName().toString(), daysAgo);
        issue(elsewhere, requested);
        for (NodeFile file : layout.certificates(elsewhere.directory(), store.authorityFile())) {
            Files.copy(file.source(), file.target(), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void issue(PkiStore signer, ClusterSpec requested) {
        signer.issue(
                signer.authority(PkiStore.NO_PASSPHRASE),
                ClusterAuthority.ofClients(requested).requests());
    }

    private PkiStore store(String name, int daysAgo) {
        return PkiStore.at(root.resolve(name), Clock.offset(Clock.systemUTC(), Duration.ofDays(-daysAgo)));
    }

    private ClusterSpec spec(String address, String settings) throws IOException {
        return ClusterFile.load(
                Files.writeString(root.resolve("cluster.yaml"), """
            name: prod
            members: [{name: etcd1, address: %s}]
            certificates: {mode: combined, directory: %s/host%s}
            """.formatted(address, root, settings)));
    }
}
