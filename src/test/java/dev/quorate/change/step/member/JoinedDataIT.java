package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SafeDefaults;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new member replays the raft log, so it gets other data if the leader's database does not follow from that log. */
class JoinedDataIT {

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aLearnerThatLacksWritesGetsNoVote(@TempDir Path directory) throws Exception {
        diverge(LocalCluster.of(directory, 1), directory, 0);

        assertThatThrownBy(cluster::up).hasStackTraceContaining("etcd2 has applied the raft log, but has revision");

        assertThat(cluster.state().votes().voters()).isEqualTo(1);
    }

    @Test
    void otherValuesFailTheJoinEvenIfItIsRepeated(@TempDir Path directory) throws Exception {
        diverge(LocalCluster.of(directory, 1), directory, 1);

        assertThatThrownBy(cluster::up).hasStackTraceContaining("etcd2 has other data than the voting members");
        assertThatThrownBy(cluster::up).hasStackTraceContaining("etcd2 has other data than the voting members");
        assertThat(cluster.state().votes().voters()).isEqualTo(1);
    }

    @Test
    @Tag("long")
    void otherValuesGetNoVoteIfThePeerPortAcceptsOnlyMembers(@TempDir Path directory) throws Exception {
        Tools.require("curl");
        diverge(LocalCluster.of(directory, 1).changed(spec -> new SafeDefaults(spec).applied()), directory, 1);

        assertThatThrownBy(cluster::up).hasStackTraceContaining("etcd2 has other data than the voting members");

        assertThat(cluster.state().votes().voters()).isEqualTo(1);
    }

    /** The log gets {@code writes} other writes than the one in the database. The cluster file gets a second member. */
    private void diverge(LocalCluster ofOne, Path directory, int writes) throws Exception {
        cluster = ofOne;
        cluster.up();
        Node node = cluster.layout("etcd1").node();
        Path first = directory.resolve("first");
        Path second = directory.resolve("second");
        node.services().stop(node.service());
        node.run(ShellCommand.changes("cp", "-a", node.data(), first)).orThrow();
        run(node, "in the database", 1, 0);
        Files.move(node.data(), second);
        Files.move(first, node.data());
        run(node, "in the log", writes, 20);
        Files.copy(second.resolve("snap/db"), node.database(), StandardCopyOption.REPLACE_EXISTING);
        start(node);
        NodeSpec only = cluster.layout("etcd1").member();
        cluster.changed(spec -> spec.withMembers(
                List.of(only, NodeSpec.of("etcd2", only.address().replaceFirst("1$", "2")))));
    }

    private void run(Node node, String value, int writes, int otherEntries) throws Exception {
        start(node);
        try (var client = new IndependentClient(cluster.settings())) {
            for (int i = 0; i < writes; i++) {
                client.put("key", value);
            }
            for (int i = 0; i < otherEntries; i++) {
                client.call(etcd -> etcd.getMaintenanceClient().listAlarms());
            }
        }
        node.services().stop(node.service());
    }

    private void start(Node node) throws InterruptedException {
        node.services().start(node.service());
        Waits.await("etcd1 serves")
                .until(() ->
                        cluster.etcd().tryProbe().filter(ClusterState::quorum).isPresent());
    }
}
