package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.certificate.AddAuthority;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.admin.pki.RotateAuthority.Phase;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.Exports;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.CertificateFile;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renewed certificates and new authorities on a real cluster of three, while a client writes. */
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertificateInstallationIT {

    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    private static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    @Tag("core")
    @Test
    void renewedCertificatesAreShownWithoutARestart() throws Exception {
        Map<String, Long> before = processes();
        PkiStore store = store();
        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), false);

        run(new InstallCertificates(RestartRules.DEFAULT, Optional.empty(), PkiStore.NO_PASSPHRASE));

        assertThat(processes()).isEqualTo(before);
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void aMemberThatCannotUseItsNewKeyGetsItsFilesBackAndTheNextIsLeftAlone() throws Exception {
        PkiStore store = store();
        List<String> before = installed();
        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), false);
        Path key = store.directory()
                .resolve(new ClusterCertificates(cluster.known().spec())
                        .filesFor(cluster.known().member("etcd2")).stream()
                                .filter(CertificateFile::secret)
                                .findFirst()
                                .orElseThrow()
                                .stored());
        byte[] right = Files.readAllBytes(key);
        Files.write(key, Files.readAllBytes(store.authorityKeyFile()));
        ClusterOperation install =
                new InstallCertificates(RestartRules.DEFAULT, Optional.empty(), PkiStore.NO_PASSPHRASE);

        try {
            for (ClusterOperation operation : List.of(install, new ClusterUp(PlanOptions.NONE))) {
                assertThatThrownBy(() -> run(operation))
                        .hasMessageContainingAll(
                                "the new certificates do not work", "put back the previous", "etcd2 was not restarted");
                assertThat(installed().getFirst()).isNotEqualTo(before.getFirst());
                assertThat(installed().subList(1, 3)).isEqualTo(before.subList(1, 3));
            }
        } finally {
            Files.write(key, right);
            run(install);
        }

        assertThat(installed()).doesNotContainAnyElementsOf(before);
        assertThat(cluster.up().changes()).isZero();
    }

    /** It leaves the cluster with two CAs. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aSecondAuthorityReachesEachMemberRightBeforeItsRestart() throws Exception {
        Files.delete(store().authorityKeyFile());

        assertThat(trustingBothBeforeEachRestart(new AddAuthority("recover certificates")))
                .containsExactly(0L, 1L, 2L);
    }

    /** The certificates and keys of each member. */
    private static List<String> installed() {
        return cluster.known().spec().members().stream()
                .map(member -> new ClusterCertificates(
                                cluster.layout(member.name()).spec())
                        .targets(member).stream()
                                .map(file -> Assertions.contentOf(file.toFile()))
                                .collect(Collectors.joining()))
                .toList();
    }

    @Test
    void aNewAuthorityRefusesNobodyAndLosesNoAcknowledgedWrite() throws Exception {
        Certificate old = store().authorityCertificate();
        Path bundle = directory.resolve("kubeadm");
        new Exports(store()).kubeadm(store().require("client"), bundle);
        new ClientBundle(ClientBundle.Format.KUBEADM, "client", bundle).recordIn(store());

        try (SteadyWriter writer = writer("both-")) {
            assertThat(trustingBothBeforeEachRestart(rotate(Phase.TRUST_BOTH))).containsExactly(0L, 1L, 2L);
            assertThat(PemFiles.certificates(bundle.resolve("etcd/ca.crt")))
                    .hasSize(2)
                    .contains(old);
            run(rotate(Phase.ISSUE));
            assertThat(bundle.resolve("apiserver-etcd-client.crt"))
                    .hasSameTextualContentAs(store().require("client").certificateFile());
            assertThat(cluster.missing(writer.end())).isEmpty();
            TimeBounds.measure("longest pause of writes during a new CA", writer.longestGap(), Duration.ofSeconds(8));
        }
        try (SteadyWriter writer = writer("new-")) {
            assertThat(trustingBothBeforeEachRestart(rotate(Phase.DROP_OLD))).containsExactly(3L, 2L, 1L);
            assertThat(cluster.missing(writer.end())).isNotNull().isEmpty();
        }

        assertThat(store().authorityChain().certificates()).hasSize(1).doesNotContain(old);
        assertThat(bundle.resolve("etcd/ca.crt")).hasSameTextualContentAs(store().authorityFile());
        assertThat(store().directory().resolve("next")).doesNotExist();
        assertThat(cluster.up().changes()).isZero();
    }

    @Tag("long")
    @Test
    void anExpiredAuthorityIsReplacedThoughNoMemberAnswers() throws Exception {
        expire();

        run(new ReplaceExpiredAuthority(CLOCK, PkiStore.NO_PASSPHRASE));

        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void refusesCertificatesOfAnAuthorityThatMembersDoNotTrust(@TempDir Path elsewhere) throws Exception {
        KnownCluster known = cluster.known();
        KnownCluster other = new KnownCluster(known.document(), known.spec(), new ClusterDirectory(elsewhere));
        JoinedMembers.keep(other.clusterDirectory(), other.spec());
        PkiStore store = other.pki(CLOCK);
        store.issue(
                store.ensureAuthority(other.spec().certificates().authority().request()),
                new ClusterCertificates(other.spec()).plan().requests());

        for (ClusterOperation operation : List.of(
                new InstallCertificates(RestartRules.DEFAULT, Optional.empty(), PkiStore.NO_PASSPHRASE),
                rotate(Phase.TRUST_BOTH),
                new ClusterUp(PlanOptions.NONE))) {
            assertThatThrownBy(() -> TestRuns.change(cluster.operations(), other, operation, PlanListener.NONE))
                    .hasMessageContaining("is not the CA that is in use on etcd1, etcd2, etcd3");
        }

        assertThat(cluster.up().changes()).isZero();
    }

    /** Gives the members certificates of an authority whose time was over long ago, and restarts them. */
    private static void expire() throws InterruptedException {
        Clock past = Clock.offset(CLOCK, Duration.ofDays(-20_000));
        KnownCluster known = cluster.known();
        PkiStore store = known.pki(past);
        store.createAuthority(known.spec().certificates().authority().request(), FileNames.crt("ca"), Optional.empty());
        store.issue(
                store.authority(PkiStore.NO_PASSPHRASE),
                new ClusterCertificates(known.spec()).plan().requests());
        for (NodeSpec member : known.spec().members()) {
            cluster.install(member);
            cluster.host(member.name())
                    .services()
                    .restart(known.spec().service().unit());
        }
    }

    private static ClusterOperation rotate(Phase phase) {
        return new RotateAuthority(phase, RestartRules.DEFAULT, PkiStore.NO_PASSPHRASE);
    }

    private static void run(ClusterOperation operation) {
        KnownCluster known = cluster.known();
        TestRuns.change(cluster.operations(), known, operation, PlanListener.NONE)
                .requireClear();
    }

    /** Runs {@code operation}, and returns how many members had two CAs on their disks when each restart began. */
    private static List<Long> trustingBothBeforeEachRestart(ClusterOperation operation) {
        KnownCluster known = cluster.known();
        List<Path> files = known.spec().members().stream()
                .map(member ->
                        new ClusterCertificates(cluster.layout(member.name()).spec()).authority())
                .toList();
        List<Long> counts = new ArrayList<>();
        PlanListener counting = new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step.isPausePoint()) {
                    counts.add(files.stream()
                            .filter(file -> PemFiles.certificates(file).size() == 2)
                            .count());
                }
            }
        };
        TestRuns.change(cluster.operations(), known, operation, counting).requireClear();
        return counts;
    }

    private static PkiStore store() {
        return cluster.known().pki(CLOCK);
    }

    private static SteadyWriter writer(String prefix) throws InterruptedException {
        return new SteadyWriter(cluster.settings(), prefix);
    }

    private static Map<String, Long> processes() throws InterruptedException {
        Map<String, Long> processes = new LinkedHashMap<>();
        for (NodeSpec member : cluster.known().spec().members()) {
            processes.put(
                    member.name(),
                    cluster.host(member.name())
                            .services()
                            .status(cluster.known().spec().service().unit())
                            .process()
                            .orElseThrow()
                            .pid());
        }
        return processes;
    }
}
