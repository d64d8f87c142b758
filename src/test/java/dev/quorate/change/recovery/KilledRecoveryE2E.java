package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KilledConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The console gets SIGKILL at every step boundary of every recovery, and is started again. Each recovery is done three times. Where
 * a step runs on all hosts at once, the kill comes when it is done on one host, then on two, then on all.
 * {@code RecoveryIT} has the case that runs in CI.
 */
@Tag("hosts")
@Tag("long")
@Timeout(1200)
class KilledRecoveryE2E {
    private static final String SUMS =
            "find %s -path '*/member/*' -type f ! -name '*.tmp' -exec sha256sum {} + | cut -c1-64";

    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private static int keys;

    /** How many kills have left a recovery on record, and the advice to continue it. */
    private int advised;

    static IntStream rounds() {
        return IntStream.rangeClosed(1, Integer.getInteger("rounds", 3));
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

    @ParameterizedTest
    @MethodSource("rounds")
    void continuesFromASurvivor(int round) throws Exception {
        loseQuorum();
        keepsTheOriginal(round, "recover force-new-cluster", "replace data");

        assertThat(advised).isPositive();
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void continuesInPlace(int round) throws Exception {
        loseQuorum();
        keepsTheOriginal(round, "recover force-new-cluster --in-place etcd1", "promote member");

        assertThat(advised).isPositive();
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void restores(int round) throws Exception {
        Path file = home.resolve(keys + ".db");
        cluster.run("snapshot save " + file);
        keepsTheOriginal(round, "recover restore " + file, "replace data");

        assertThat(advised).isPositive();
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void rebuildsAMember(int round) throws Exception {
        keepsTheOriginal(round, "recover member etcd1", "add member");
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void replacesAWrongCa(int round) throws Exception {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd; cd /etc/etcd/pki && cp peer.crt ca.crt && systemctl start --no-block etcd");
        }
        killUntilDone(round, "recover certificates", "distribute certificates");
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void setsThePasswordOfRoot(int round) throws Exception {
        Path password = Files.writeString(home.resolve("password"), "new" + round);
        try (EtcdClient client = new GrpcClients().connect(cluster.client())) {
            client.access().addUser("root", "lost");
            client.access().grantRole("root", "root");
            client.access().enable();
        }

        killUntilDone(round, "recover auth --new-password-file " + password, "set password of root");

        assertThat(cluster.directory()).isDirectoryNotContaining("glob:**.pem");
        cluster.refused("get key/0 --user root:lost");
        cluster.run("auth disable --yes --user root:new" + round);
        cluster.run("user delete root --yes");
    }

    private static void loseQuorum() {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd && rm -r /var/lib/etcd/member /etc/etcd/etcd.conf.yml");
        }
    }

    private void keepsTheOriginal(int round, String line, String step) throws Exception {
        List<String> original = on("etcd1", "systemctl stop etcd; " + SUMS.formatted("/var/lib/etcd"))
                .lines()
                .toList();

        killUntilDone(round, line, step);

        assertThat(original)
                .isNotEmpty()
                .isSubsetOf(on("etcd1", SUMS.formatted("/var/lib/etcd.parked-*"))
                        .lines()
                        .toList());
    }

    private void requireAdvice(String line) {
        if (Files.exists(new ClusterDirectory(cluster.directory()).recovery())) {
            assertThat(cluster.console().run("recover").output().lines()).containsAnyOf("do: " + line, "or: " + line);
            advised++;
        }
    }

    private static String on(String host, String script) {
        return cluster.hosts().run(host, "sh", "-c", script);
    }

    /** @param step one of those after which the console must have been killed */
    private void killUntilDone(int round, String line, String step) throws Exception {
        KilledConsole.Outcome outcome = KilledConsole.repeat(home, line + " --yes", round, () -> requireAdvice(line));
        System.out.printf(
                "round %d of %s: %d kills: %s%n",
                round, line, outcome.killedAt().size(), String.join("; ", outcome.killedAt()));
        assertThat(outcome.status()).as(outcome.error()).isZero();
        assertThat(outcome.killedAt()).anyMatch(stage -> stage.startsWith(step));
    }
}
