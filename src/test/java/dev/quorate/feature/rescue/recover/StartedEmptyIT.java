package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members of an earlier release lose their data at the same time and are started again, as systemd does, so that they create an empty cluster. */
@Timeout(300)
class StartedEmptyIT {

    @TempDir
    private Path home;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theKeysComeBackFromTheLastMemberThatHasThemOrElseFromASnapshot() throws Exception {
        cluster = LocalCluster.of(home, 3);
        cluster.up();
        program()
                .runScript("cluster up lab --yes;" + "put kept 1;".repeat(30) + "get kept --endpoints "
                        + cluster.settings().endpoints().getFirst());

        cluster.host("etcd1").services().stop("etcd");
        startEmpty("etcd2", "etcd3");
        assertThat(program().runScript("cluster up lab --yes").error())
                .anyMatch(line -> line.contains("etcd1 has writes that the cluster does not have"));
        Program.Result restart = program().runScript("cluster restart lab --member etcd1 --dry-run");
        assertThat(restart.status()).isNotZero();
        assertThat(restart.output() + restart.error()).contains("etcd1 has writes that the cluster does not have");
        assertThat(cluster.host("etcd1").services().status("etcd").alive()).isFalse();
        followAdvice("recover force-new-cluster --from etcd1");
        startEmpty("etcd1", "etcd2", "etcd3");
        for (String line : List.of("status", "snapshot save " + home.resolve("empty.db"))) {
            assertThat(program().runScript(line).error())
                    .as(line)
                    .anyMatch(note -> note.startsWith("warning: the revision is 1, but it was 1000000"));
        }
        assertThat(program().runScript("snapshot list").output())
                .containsPattern("survivor-\\w+\\.db, [^,]+, , , \\d+, ");
        followAdvice("recover restore survivor-");
    }

    private void followAdvice(String beginning) {
        Program.Result assessed = program().runScript("recover");
        assertThat(assessed.status()).isNotZero();
        assertThat(assessed.output()).contains("lab: data lost", "do: " + beginning);

        Program.Result repaired =
                program().runScript(assessed.output().replaceFirst("(?s).*\ndo: ([^\n]+).*", "$1 --yes; recover"));

        assertThat(repaired.output()).as("%s", repaired.error()).contains("lab: healthy");
        assertThat(cluster.missing(List.of("kept"))).isEmpty();
    }

    private void startEmpty(String... members) throws Exception {
        List<Node> nodes = cluster.known().layouts(member -> cluster.host(member.name())).stream()
                .map(NodeLayout::node)
                .filter(node -> List.of(members).contains(node.name()))
                .toList();
        for (Node node : nodes) {
            node.host().services().kill(node.service());
            node.host().files().delete(node.data());
            cluster.allowEmptyStart(node.name());
        }
        for (Node node : nodes) {
            node.host().services().start(node.service());
        }
        boolean started = cluster.etcd().polling().until(() -> {
            try (EtcdClient client = cluster.connect()) {
                return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                        && state.members().stream()
                                        .filter(member -> member.healthy()
                                                && member.member().started())
                                        .count()
                                == members.length;
            }
        });
        assertThat(started).isTrue();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
