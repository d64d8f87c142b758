package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.SshClusterHosts;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.RuntimeContract;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.SteadyWriter;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Members are replaced, taken out and added while a client writes: no acknowledged write is lost, and the file follows. */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplaceMemberE2E {

    private static final PlanOptions OPTIONS = new PlanOptions(true, false, PkiStore.NO_PASSPHRASE);

    @TempDir
    private static Path home;

    private static TestHosts hosts;

    @BeforeAll
    static void found() {
        hosts = TestHosts.fresh(3);
        KnownCluster cluster = TestClusters.known(home, spec());
        cluster.keep();
        change(cluster, new ClusterUp(OPTIONS));
    }

    @Test
    @Order(0)
    void unitsKeepTheContractOfARuntime() throws Exception {
        try (SshHosts connections = new HostedCluster(home, hosts, 3).connect()) {
            new RuntimeContract(cluster()
                            .layouts(new SshClusterHosts(() -> connections).open(spec())::of)
                            .getLast())
                    .check();
        }
        change(cluster(), new ClusterUp(OPTIONS));
    }

    @Test
    @Order(1)
    void renewedCertificatesAreServedByMembersThatRestartOneByOne() throws Exception {
        KnownCluster cluster = cluster();
        PkiStore pki = cluster.pki(Clock.systemUTC());
        List<IssuedCertificate> renewed =
                new StoreRenewals(pki).renew(pki.authority(PkiStore.NO_PASSPHRASE), pki.certificates(), true);

        assertKeepsWrites(() -> {
            change(cluster, new ClusterUp(OPTIONS));
            change(cluster, new RestartMembers(Set.of("etcd1", "etcd2", "etcd3"), RestartRules.DEFAULT));
        });

        assertThat(renewed).extracting(IssuedCertificate::name).contains("etcd1-server");
        assertThat(served("etcd1"))
                .isEqualTo(pki.require("etcd1-server").certificate().x509());
        assertSettled();
    }

    @Test
    @Order(2)
    void aMemberWhoseDiskWasWipedCopiesTheDataOfTheOthers() throws Exception {
        makeLeader("etcd2");
        hosts.run(
                "etcd2",
                "sh",
                "-c",
                "systemctl kill --signal=KILL etcd; systemctl stop etcd; find /var/lib/etcd -mindepth 1 -delete");

        assertKeepsWrites(() -> replace("etcd2", hosts.address("etcd2")));

        assertThat(voters()).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
        assertSettled();
    }

    @Test
    @Order(3)
    void aMemberThatSystemdIsAboutToRestartIsStoppedBeforeItsDataIsMoved() throws Exception {
        makeLeader("etcd1");
        hosts.run("etcd2", "sh", "-ec", """
            sed -i 's/^RestartSec=.*/RestartSec=600/' /etc/systemd/system/etcd.service
            systemctl daemon-reload
            systemctl kill --signal=KILL etcd || true
            timeout 60 sh -c 'until systemctl show -p SubState etcd | grep -q auto-restart; do sleep 0.1; done'
            """);
        NodeSpec member = cluster().member("etcd2");
        var replacement = new ReplaceMember("member replace", member, member, OPTIONS, LocalCluster::save);

        PlanReport done = TestRuns.change(build(), cluster(), replacement, PlanListener.NONE);

        assertThat(done.outcomes())
                .filteredOn(outcome -> outcome.before() instanceof StepState.Needed)
                .extracting(outcome -> outcome.step().title())
                .containsSubsequence("stop member", "move data directory aside", "start member", "promote member");
        assertSettled();
    }

    @Test
    @Order(4)
    void aMemberWhoseHostIsGoneIsTakenOut() throws Exception {
        makeLeader("etcd3");
        hosts.powerOff("etcd3");
        KnownCluster cluster = cluster();
        NodeSpec gone = cluster.member("etcd3");

        assertKeepsWrites(() -> change(cluster, new ShrinkCluster(gone, OPTIONS, LocalCluster::save)));

        assertThat(voters()).containsExactlyInAnyOrder("etcd1", "etcd2");
        assertThat(cluster().spec().member("etcd3")).isEmpty();
        assertSettled();
    }

    @Test
    @Order(5)
    void aMemberMovesToAnotherHostWhereDataOfAFormerOneLies() throws Exception {
        hosts.powerOn("etcd3");

        assertKeepsWrites(() -> replace("etcd2", hosts.address("etcd3")));

        assertThat(voters()).containsExactlyInAnyOrder("etcd1", "etcd2");
        assertThat(cluster().member("etcd2").address()).isEqualTo(hosts.address("etcd3"));
        assertThat(hosts.run("etcd3", "sh", "-c", "ls -d /var/lib/etcd.parked-*"))
                .isNotBlank();
        assertThat(hosts.run("etcd2", "sh", "-c", "ls /etc/etcd /var/lib/etcd 2>&1; true"))
                .contains("cannot access '/etc/etcd'", "cannot access '/var/lib/etcd'");
        assertSettled();
    }

    @Test
    @Order(6)
    void aRenamedMemberKeepsItsIdAndIsNeverTakenForAFormerOne() throws Exception {
        makeLeader("etcd1");
        List<Long> ids = members().stream().map(Member::id).toList();
        cluster().recordApplied();
        cluster()
                .with(text -> new ClusterText(text.text().replace("name: etcd1", "name: first")))
                .keep();

        assertThatThrownBy(() -> replace("first", hosts.address("etcd1")))
                .hasMessageContaining("first has the address of etcd1");
        assertKeepsWrites(() -> change(cluster(), new ClusterUp(new PlanOptions(false, true, PkiStore.NO_PASSPHRASE))));

        assertThat(voters()).containsExactlyInAnyOrder("first", "etcd2");
        assertThat(members()).extracting(Member::id).isEqualTo(ids);
        assertSettled();
    }

    private static ClusterSpec spec() {
        return TestClusters.running(EtcdBinaries.V3_7, TestClusters.spec("resized", hosts));
    }

    private static X509Certificate served(String member) {
        try (EtcdClient client = new GrpcClients().connect(build().access().connection(cluster()))) {
            return client.serverCertificate(new Endpoint("https://" + hosts.address(member) + ":2379"))
                    .orElseThrow();
        }
    }

    private static void assertKeepsWrites(Runnable change) throws Exception {
        List<String> written;
        try (SteadyWriter writer =
                new SteadyWriter(build().access().connection(cluster()), "while-changed/" + System.nanoTime() + "/")) {
            change.run();
            written = writer.end();
        }
        assertThat(written).isNotEmpty();
        assertThat(IndependentClient.missing(build().access().connection(cluster()), written))
                .isEmpty();
    }

    /** The worst member to lose: the others elect another leader while the change begins. */
    private static void makeLeader(String name) throws InterruptedException {
        try (EtcdClient client = new GrpcClients().connect(build().access().connection(cluster()))) {
            MemberState leader = RunningCluster.probe(client).leader().orElseThrow();
            if (!leader.member().name().equals(name)) {
                long next = client.membership().list(true).members().stream()
                        .filter(member -> member.name().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .id();
                client.maintenance().moveLeader(leader.endpoint().orElseThrow(), next);
            }
        }
    }

    private static void replace(String name, String address) {
        KnownCluster cluster = cluster();
        NodeSpec old = cluster.member(name);
        KnownCluster changed = cluster.with(text -> text.withAddress(name, address));
        change(changed, new ReplaceMember("member replace", old, changed.member(name), OPTIONS, LocalCluster::save));
    }

    private static void change(KnownCluster cluster, ClusterOperation operation) {
        PlanReport done = TestRuns.change(build(), cluster, operation, PlanListener.NONE);

        assertThat(done.obstacles().none()).isTrue();
    }

    private static void assertSettled() {
        assertThat(build().preview().of(cluster(), new ClusterUp(OPTIONS)).settled())
                .isTrue();
    }

    private static KnownCluster cluster() {
        ClusterDirectory kept = TestClusters.clusterDirectory(home, spec());
        var document = ClusterFile.read(kept.file());
        return new KnownCluster(document, document.spec(), kept);
    }

    private static OperationRunner build() {
        return TestClusters.build(home, SshQuestions.nobody());
    }

    private static List<String> voters() {
        return members().stream()
                .filter(member -> !member.learner())
                .map(Member::name)
                .toList();
    }

    private static List<Member> members() {
        try (EtcdClient client = new GrpcClients().connect(build().access().connection(cluster()))) {
            return client.membership().list(true).members();
        }
    }
}
