package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.step.member.MoveLeader;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.Interruptions;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console is killed after every step of a replacement, and started again each time. */
@Timeout(120)
class InterruptedReplacementIT {

    private static final PlanOptions OPTIONS = new PlanOptions(true, false, PkiStore.NO_PASSPHRASE);

    @TempDir
    private Path directory;

    @Test
    void aReplacementIsFinishedWhereverItWasInterrupted() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            long before = id(cluster);
            Interruptions interruptions = new Interruptions();

            try (SteadyWriter writer = new SteadyWriter(cluster.settings(), "replaced-")) {
                interruptions.runToTheEnd(listener -> {
                    KnownCluster known = cluster.known();
                    TestRuns.change(cluster.operations(), known, replacement(known.member("etcd2")), listener)
                            .requireClear();
                });
                assertThat(cluster.missing(writer.end())).isEmpty();
            }

            assertThat(interruptions.steps())
                    .contains("save snapshot on lab")
                    .containsOnlyOnce(
                            "remove member on etcd2",
                            "move data directory aside on etcd2",
                            "add member on etcd2",
                            "promote member on etcd2");
            assertThat(id(cluster)).isNotEqualTo(before);
            assertThat(cluster.state().votes().healthy()).isEqualTo(3);
            assertThat(cluster.up().changes()).isZero();
        }
    }

    @Test
    void noOtherMemberLeavesWhileOneHasNotJoined() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            long before = id(cluster);
            RunningCluster running = cluster.etcd();
            try (EtcdClient client = running.connect()) {
                running.change(client, () -> client.membership().add(PeerUrls.parse("https://127.0.0.1:1"), true));
                client.endpoints()
                        .forEach(endpoint -> client.at(endpoint).membership().list(true));
            }
            KnownCluster known = cluster.known();

            assertThatThrownBy(() -> TestRuns.change(
                                    cluster.operations(), known, replacement(known.member("etcd2")), PlanListener.NONE)
                            .requireClear())
                    .hasMessageContaining("is still a learner, so etcd2 would not be able to rejoin");
            assertThat(id(cluster)).isEqualTo(before);
        }
    }

    @Test
    void aChangeThatAPausedLeaderHasSwallowedIsSentAgain() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            ClusterState state = cluster.state();
            String leader = state.leader().orElseThrow().name();
            MemberState follower = MoveLeader.successor(state, leader).orElseThrow();
            try (EtcdClient client = cluster.connect()) {
                Membership membership =
                        client.at(follower.endpoint().orElseThrow()).membership();
                long id = state.leader().orElseThrow().member().id();
                membership.list(true);
                cluster.host(leader).services().pause("etcd");

                RunningCluster.send(() -> membership.update(id, PeerUrls.parse("https://127.0.0.1:1")));

                assertThat(membership.list(true).members())
                        .flatMap(Member::peerUrls)
                        .contains("https://127.0.0.1:1");
            } finally {
                cluster.host(leader).services().kill("etcd");
            }
        }
    }

    @Tag("long")
    @Test
    void aMigrationIsFinishedWhereverItWasInterrupted() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            NodeSpec moved =
                    NodeSpec.of("etcd2", cluster.known().member("etcd2").address() + "9");
            MemberMigration migration = MemberMigration.of(List.of(moved));
            Interruptions interruptions = new Interruptions();

            try (SteadyWriter writer = new SteadyWriter(cluster.settings(), "migrated-")) {
                interruptions.runToTheEnd(listener ->
                        migration.open(kept(cluster)).forEach(member -> move(cluster, migration, member, listener)));
                cluster.changed(spec -> kept(cluster).spec());
                ClusterDocument wanted = cluster.known().document();
                ClusterFile.write(wanted.file(), wanted.text(), true);
                assertThat(cluster.missing(writer.end())).isEmpty();
            }

            assertThat(interruptions.steps()).containsOnlyOnce("remove member on etcd2", "promote member on etcd2");
            assertThat(cluster.known().spec().members()).contains(moved);
            assertThat(cluster.up().changes()).isZero();
        }
    }

    private static void move(LocalCluster cluster, MemberMigration migration, String member, PlanListener listener) {
        KnownCluster before = kept(cluster);
        KnownCluster after = migration.to(before, member);
        TestRuns.change(
                        cluster.operations(),
                        after,
                        new ReplaceMember(
                                "member replace",
                                before.member(member),
                                after.member(member),
                                OPTIONS,
                                LocalCluster::save),
                        listener)
                .requireClear();
    }

    /** The cluster as its file on this machine has it now. */
    private static KnownCluster kept(LocalCluster cluster) {
        ClusterDirectory clusterDirectory = cluster.known().clusterDirectory();
        ClusterDocument document = ClusterFile.read(clusterDirectory.file());
        return new KnownCluster(document, document.spec(), clusterDirectory);
    }

    private static ClusterOperation replacement(NodeSpec member) {
        return new ReplaceMember("member replace", member, member, OPTIONS, LocalCluster::save);
    }

    private static long id(LocalCluster cluster) throws InterruptedException {
        return cluster.state().members().stream()
                .filter(member -> member.name().equals("etcd2"))
                .findFirst()
                .orElseThrow()
                .member()
                .id();
    }
}
