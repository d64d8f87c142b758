package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members that a recovery has left out come back, and form the old cluster next to the rescued one. */
@Timeout(300)
class OldMajorityIT {

    @TempDir
    private Path home;

    @Test
    void allCommandsNameTheSplitAndTheAdviceKeepsTheRescuedCluster() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            run("cluster up lab --yes; put kept 1");
            for (String member : List.of("etcd1", "etcd2", "etcd3")) {
                cluster.host(member).services().kill("etcd");
            }
            assertThat(run("recover force-new-cluster --without etcd2 --without etcd3 --yes; put rescued 1")
                            .error())
                    .anyMatch(line -> line.contains("they form the old cluster again"));
            cluster.host("etcd2").services().start("etcd");
            cluster.host("etcd3").services().start("etcd");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> run("recover").output().contains(": etcd2, etcd3, revision"));

            for (String command : List.of("status", "doctor --period 1ms --no-hosts", "recover")) {
                Program.Result result = run(command);
                assertThat(result.output()).as(command).contains("different clusters");
                assertThat(result.status()).as(command).isEqualTo(1);
            }
            assertThat(run("recover").output()).contains("etcd1, serves", "etcd2, data of another cluster");
            follow("(snapshot save) stray-\\w+\\.db(.*)", "$1 " + home.resolve("stray.db") + "$2");
            follow("do: (.*)", "$1 --yes");
            follow("do: (.*)", "$1 --yes");

            assertThat(run("recover").output()).contains("lab: healthy");
            assertThat(cluster.missing(List.of("kept", "rescued"))).isEmpty();
        }
    }

    private void follow(String advice, String line) {
        String said = run("recover").output();
        Program.Result result = run(said.replaceFirst("(?s:.*?)" + advice + "(?s:.*)", line));
        assertThat(result.status()).as("%s%s", said, result.error()).isZero();
    }

    private Program.Result run(String lines) {
        return new Program(home).findingEtcd().run("-c", lines);
    }
}
