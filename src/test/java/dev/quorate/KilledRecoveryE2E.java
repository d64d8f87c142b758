package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The console gets SIGKILL after every step of every recovery, in three recoveries each, and is started again. */
@Tag("long")
@Timeout(1200)
@ParameterizedClass
@MethodSource("rounds")
class KilledRecoveryE2E {
    private static final Pattern CHANGED = Pattern.compile("(?m)^([a-zA-Z -]+) on \\S+.*: done");
    private static final String SUMS =
            "find %s -path '*/member/*' -type f ! -name '*.tmp' -exec sha256sum {} + | cut -c1-64";

    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private static int keys;

    static IntStream rounds() {
        return IntStream.range(0, Integer.getInteger("rounds", 3));
    }

    @BeforeAll
    static void build() throws IOException {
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

    @Test
    void continuesFromASurvivor() throws Exception {
        loseQuorum();
        keepsTheOriginal("recover force-new-cluster", "replace data");
    }

    @Test
    void continuesInPlace() throws Exception {
        loseQuorum();
        keepsTheOriginal("recover force-new-cluster --in-place etcd1", "promote member");
    }

    @Test
    void restores() throws Exception {
        Path file = home.resolve(keys + ".db");
        cluster.run("snapshot save " + file);
        keepsTheOriginal("recover restore " + file, "replace data");
    }

    @Test
    void rebuildsAMember() throws Exception {
        keepsTheOriginal("recover member etcd1", "add member");
    }

    @Test
    void replacesAWrongCa() throws Exception {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd; cd /etc/etcd/pki && cp peer.crt ca.crt && systemctl start --no-block etcd");
        }
        assertThat(killedUntilDone("recover certificates")).contains("distribute certificates");
    }

    private static void loseQuorum() {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd && rm -r /var/lib/etcd/member");
        }
    }

    private static void keepsTheOriginal(String line, String step) throws Exception {
        List<String> original = on("etcd1", "systemctl stop etcd; " + SUMS.formatted("/var/lib/etcd"))
                .lines()
                .toList();

        assertThat(killedUntilDone(line)).contains(step);

        assertThat(original)
                .isNotEmpty()
                .isSubsetOf(on("etcd1", SUMS.formatted("/var/lib/etcd.parked-*"))
                        .lines()
                        .toList());
    }

    private static String on(String host, String script) {
        return cluster.hosts().run(host, "sh", "-c", script);
    }

    /** Returns the steps after which a console was killed. */
    private static Set<String> killedUntilDone(String line) throws Exception {
        Set<String> steps = new TreeSet<>();
        boolean complete = false;
        while (!complete) {
            complete = completes(line, steps);
        }
        return steps;
    }

    /** Kills the console after the first step that is not among {@code steps} yet, unless that was the last of the command. */
    private static boolean completes(String line, Set<String> steps) throws Exception {
        Path error = home.resolve("error");
        Process console = new BuiltProgram(home).start(home.resolve("output"), error, (line + " --yes").split(" "));
        while (!console.waitFor(Duration.ofMillis(5))) {
            if (CHANGED.matcher(Files.readString(error))
                    .results()
                    .map(found -> found.group(1))
                    .anyMatch(steps::add)) {
                console.destroyForcibly().waitFor();
                String said = Files.readString(error);
                return said.contains("serves again")
                        || said.contains("recovered by an earlier run")
                        || said.contains("end recovery on this machine: done");
            }
        }
        assertThat(console.exitValue()).as(Files.readString(error)).isZero();
        return true;
    }
}
