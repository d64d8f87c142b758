package dev.quorate.change.stages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.recovery.RecoverCertificates;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreImports;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A colleague has issued the certificates of both members. This machine has only the CA, and rebuilds etcd1. */
class CertificateStepsTest {

    @TempDir
    Path root;

    private KnownCluster cluster;
    private PkiStore store;
    private final Map<String, FakeHost> hosts = new HashMap<>();

    @BeforeEach
    void importTheAuthority() throws IOException {
        var directory = new ClusterDirectory(root.resolve("prod"));
        ClusterFile.write(directory.file(), """
                name: prod
                members: [{name: etcd1, address: 10.0.0.1}, {name: etcd2, address: 10.0.0.2}]
                certificates: {mode: combined}
                """, true);
        cluster = KnownCluster.of(ClusterFile.read(directory.file()), directory);
        JoinedMembers.keep(directory, cluster.spec());
        PkiStore theirs = PkiStore.at(root.resolve("theirs"), Clock.offset(Clock.systemUTC(), Duration.ofDays(-9)));
        ClusterAuthority authority = ClusterAuthority.ofClients(cluster.spec());
        theirs.issue(theirs.ensureAuthority(authority.settings().request()), authority.requests());
        store = cluster.pki(Clock.systemUTC());
        new StoreImports(store)
                .authority(theirs.authorityFile(), Optional.of(theirs.authorityKeyFile()), PkiStore.NO_PASSPHRASE);
        for (NodeLayout member : cluster.layouts(this::host)) {
            for (NodeFile file : member.certificates(theirs.directory(), theirs.authorityFile())) {
                host(member.member()).withFile(file.target(), Files.readString(file.source()), file.access());
            }
        }
    }

    @Test
    void theOtherMemberKeepsItsCertificateInLaterChangesToo() throws InterruptedException {
        rebuildFirst();
        issue(context());

        assertThat(store.find("etcd1")).isPresent();
        assertThat(store.find("etcd2")).isEmpty();
        assertThat(stages(context()).distributeCertificates().steps().getLast().inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void theOtherMemberOfAnAdoptedClusterKeepsItsCertificateToo() throws InterruptedException {
        cluster.clusterDirectory().recordAdoption("prod", List.of());
        cluster.clusterDirectory().recordAdoptionVerified();
        cluster = cluster.reread();

        rebuildFirst();
        issue(context());

        assertThat(store.find("etcd1")).isPresent();
        assertThat(store.find("etcd2")).isEmpty();
        assertThat(stages(context()).updateCertificates().steps())
                .extracting(Step::target)
                .doesNotContain("etcd2");
        assertThat(stages(context()).distributeCertificates().steps().getLast().inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void aLaterChangeIssuesACertificateThatTheOtherHostHasLost() throws InterruptedException {
        rebuildFirst();
        hosts.remove("etcd2");

        issue(context());

        assertThat(store.find("etcd2")).isPresent();
    }

    @Test
    void aMemberThatAColleagueHasMovedKeepsItsCertificate() throws InterruptedException {
        ClusterAuthority before = ClusterAuthority.ofClients(
                cluster.with(text -> text.withAddress("etcd2", "10.0.0.9")).spec());
        store.issue(store.authority(PkiStore.NO_PASSPHRASE), before.requests());
        rebuildFirst();

        assertThat(store.find("etcd2").orElseThrow().certificate().covers("10.0.0.2"))
                .as("issued again")
                .isFalse();
        assertThat(stages(context()).distributeCertificates().steps().getLast().inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void aCertificateOfThisMachineGetsTheNewAddressOfAnotherMember() throws InterruptedException {
        cluster = cluster.with(text -> text.with("certificates", "mode", "shared-names"));
        cluster.recordApplied();
        store.issue(
                store.authority(PkiStore.NO_PASSPHRASE),
                ClusterAuthority.ofClients(cluster.spec()).requests());
        cluster = cluster.reread().with(text -> text.withAddress("etcd1", "10.0.0.9"));

        rebuildFirst();

        assertThat(store.find("etcd2").orElseThrow().certificate().covers("10.0.0.9"))
                .isTrue();
        assertThat(stages(context()).updateCertificates().steps())
                .extracting(Step::target)
                .contains("etcd2");
    }

    @Test
    void aRecoveryOfTheCertificatesBringsBackTheRevocationList() throws InterruptedException {
        new AppliedJournal(cluster.clusterDirectory()).setSafeDefaults(true);
        cluster = cluster.reread();
        var recovery = new RecoverCertificates(false, false, List.of(), PkiStore.NO_PASSPHRASE, Clock.systemUTC());
        recovery.begin(cluster);

        for (Stage stage : recovery.plan(context())) {
            for (Step step : stage.steps()) {
                if (step instanceof CopyRevocationList) {
                    step.apply();
                }
            }
        }

        for (NodeLayout member : context().all()) {
            assertThat(member.host().files().exists(member.revocationLists().get(Setting.CLIENT_CRL_FILE)))
                    .isTrue();
        }
    }

    private void rebuildFirst() throws InterruptedException {
        issue(context().joining(context().layout(cluster.member("etcd1"), State.EXISTING)));
    }

    private static void issue(OperationContext context) throws InterruptedException {
        stages(context).issueCertificates().steps().getFirst().apply();
    }

    private static ClusterStages stages(OperationContext context) {
        return new ClusterStages(context, PlanOptions.NONE);
    }

    private OperationContext context() {
        List<NodeLayout> all = cluster.layouts(this::host);
        var here = new FakeHost("here");
        var tools = new OperationTools(
                here,
                new EtcdBinaries(here, Map.of("HOME", root.toString())),
                null,
                new WorkingClock(Clock.systemUTC()),
                Sleeper.real());
        return new OperationContext(cluster, all, all, this::host, tools, _ -> Optional.empty(), "");
    }

    private FakeHost host(NodeSpec member) {
        return hosts.computeIfAbsent(member.name(), FakeHost::new);
    }
}
