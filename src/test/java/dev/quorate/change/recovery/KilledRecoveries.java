package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KilledConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console gets SIGKILL after every step of a recovery, and is started again. Each subclass has a cluster of its own, so that they can
 * run at the same time. {@code RecoveryIT} has the case that runs in CI.
 */
@Tag("hosts")
@Tag("long")
@Timeout(1800)
abstract class KilledRecoveries {
    private static final String SUMS =
            "find %s -path '*/member/*' -type f ! -name '*.tmp' -exec sha256sum {} + | cut -c1-64";

    @TempDir
    static Path home;

    static HostedCluster cluster;
    private static int keys;

    /** How many kills have left a recovery on record, and the advice to continue it. */
    int advised;

    @BeforeAll
    static void build() throws IOException {
        keys = 0;
        cluster = HostedCluster.onFreshHosts(home, 3);
        cluster.up(HostedCluster.etcd(EtcdBinaries.V3_7).replace("[etcd]", "[etcd, etcdutl]"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void write() {
        cluster.run("put key/" + keys++ + " 1");
        cluster.hostNames().forEach(host -> on(host, "rm -rf /var/lib/etcd.parked-*"));
    }

    @AfterEach
    void isHealthyWithAllKeys() {
        cluster.run("recover");
        assertThat(cluster.run("get key/ --prefix --print-value-only").output()).isEqualTo("1\n".repeat(keys));
    }

    void keepsTheOriginal(String line, String step) throws Exception {
        List<String> original = on("etcd1", "systemctl stop etcd; " + SUMS.formatted("/var/lib/etcd"))
                .lines()
                .toList();

        killUntilDone(line, step);

        assertThat(original)
                .isNotEmpty()
                .isSubsetOf(on("etcd1", SUMS.formatted("/var/lib/etcd.parked-*"))
                        .lines()
                        .toList());
    }

    private void requireAdvice(String line) {
        if (Files.exists(new ClusterDirectory(cluster.directory())
                .state(StateFile.RECOVERY)
                .path())) {
            assertThat(cluster.console().run("recover").output().lines()).containsAnyOf("do: " + line, "or: " + line);
            advised++;
        }
    }

    static String on(String host, String script) {
        return cluster.hosts().run(host, "sh", "-c", script);
    }

    /** @param step one of those after which the console must have been killed */
    void killUntilDone(String line, String step) throws Exception {
        KilledConsole.Outcome outcome = KilledConsole.repeat(home, line + " --yes", () -> requireAdvice(line));
        System.out.printf("%s: %d kills: %s%n", line, outcome.killedAt().size(), String.join("; ", outcome.killedAt()));
        assertThat(outcome.status()).as(outcome.error()).isZero();
        assertThat(outcome.killedAt()).anyMatch(where -> where.startsWith(step));
    }
}
