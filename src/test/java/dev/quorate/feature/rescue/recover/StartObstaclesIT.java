package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The data of a stopped member is intact, and something else keeps it from starting or joining. */
@Timeout(240)
class StartObstaclesIT {

    @TempDir
    private Path home;

    @Test
    void recoverNamesEachObstacleBeforeItAdvisesAStart() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1)) {
            cluster.up();
            program().scriptSucceeds("cluster up lab --yes");
            Node node = cluster.layout("etcd1").node();
            node.host().services().kill(node.service());

            Path key = node.settings().path(Setting.KEY_FILE).orElseThrow();
            Files.move(key, home.resolve("key"));
            assertThat(program().runScript("recover").output()).contains(key + " is missing", "do: cluster up");
            assertThat(program().scriptFails("pki lint").output()).contains("etcd1: " + key + " is missing");
            program().scriptSucceeds("cluster up lab --yes");
            node.host().services().kill(node.service());

            Process holder = new ProcessBuilder(
                            "flock",
                            "--no-fork",
                            node.data().resolve("snap/db").toString(),
                            "sh",
                            "-c",
                            "echo; exec cat")
                    .start();
            try {
                assertThat(holder.getInputStream().read()).isEqualTo('\n');
                assertThat(program().runScript("recover").output())
                        .contains(
                                "keep members from starting",
                                "locked by another process",
                                "stop process " + holder.pid());
            } finally {
                holder.destroyForcibly().onExit().join();
            }

            Files.delete(node.program().etcd());
            assertARefusedStartIsNotRecommended(cluster);
            assertThat(program().runScript("recover").output()).contains("do: cluster up");
        }
    }

    /** No rule of the diagnosis knows that installing a missing program needs this machine's certificates. */
    private void assertARefusedStartIsNotRecommended(LocalCluster cluster) throws IOException {
        Path pki = cluster.known().clusterDirectory().directory().resolve("pki");
        Files.move(pki, home.resolve("pki"));
        assertThat(program().runScript("recover").output())
                .contains("'cluster up' cannot run now", "before 'cluster up' can run")
                .doesNotContain("do: cluster up");
        Files.move(home.resolve("pki"), pki);
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
