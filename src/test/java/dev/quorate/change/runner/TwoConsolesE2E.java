package dev.quorate.change.runner;

import static dev.quorate.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Operators who share no files change one cluster: its builder, one with a renamed copy of its directory, and one who adopted it. */
@Tag("hosts")
@Timeout(1800)
class TwoConsolesE2E {

    private static final String LOCK = "/run/quorate-etcd.service.lock";
    private static final String REFUSAL = "another console is changing";

    @TempDir
    private static Path homes;

    private static HostedCluster builder;
    private static HostedCluster copier;
    private static HostedCluster adopter;

    @BeforeAll
    static void build() throws IOException {
        builder = HostedCluster.onFreshHosts(Files.createDirectory(homes.resolve("builder")), 3);
        builder.up(HostedCluster.etcd(EtcdBinaries.V3_6));

        copier = new HostedCluster(homes.resolve("copier"), builder.hosts(), 3);
        Path copy = Files.createDirectories(copier.directory().getParent()).resolve("theirs");
        Shell.run(homes, List.of("cp", "-a", builder.directory().toString(), copy.toString()));
        Shell.run(copy, List.of("sed", "-i", "s/^name: prod$/name: theirs/", "cluster.yaml", "journal/applied.yaml"));

        adopter = new HostedCluster(homes.resolve("adopter"), builder.hosts(), 3);
        new BuiltProgram(adopter.home())
                .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                        .formatted(builder.hosts().key(), builder.hosts().knownHosts()));
        adopter.run(
                "cluster adopt found --cacert=%1$s/ca.crt --cert=%1$s/client.crt --key=%1$s/client.key --endpoints=https://%2$s:2379"
                        .formatted(builder.directory().resolve("pki"), builder.address(1)));
    }

    @AfterAll
    static void stop() {
        if (builder != null) {
            builder.close();
        }
    }

    @Test
    void oneOfTwoReplacementsIsRefused() throws Exception {
        assertRounds(2);
    }

    @Test
    @Tag("long")
    void oneOfTwoReplacementsIsRefusedInEveryRound() throws Exception {
        assertRounds(20);
    }

    private void assertRounds(int rounds) throws Exception {
        Set<Long> voters = ConcurrentHashMap.newKeySet();
        try (EtcdClient observer = new GrpcClients().connect(builder.client())) {
            ExecutorService counting = Daemons.every(Duration.ofMillis(50), "voters", () -> count(observer, voters));
            try {
                builder.underLoad(rounds + " rounds of two consoles", builder.client(), 1, () -> {
                    for (int round = 0; round < rounds; round++) {
                        replaceTogether("etcd" + (round % 3 + 1), "etcd" + ((round + 1) % 3 + 1));
                    }
                });
            } finally {
                counting.shutdownNow();
            }
        }

        assertThat(voters).containsExactlyInAnyOrder(2L, 3L);
        assertNoLock();
    }

    private static void count(EtcdClient observer, Set<Long> voters) {
        try {
            voters.add(observer.membership().list(false).members().stream()
                    .filter(member -> !member.learner())
                    .count());
        } catch (OperatorException _) {
            return; // it has asked the member that is being replaced
        }
    }

    private static void replaceTogether(String one, String other) throws InterruptedException {
        List<Supplier<Program.Result>> consoles = List.of(
                () -> builder.console().run("member", "replace", one, "prod", "--yes"),
                () -> copier.console().run("member", "replace", other, "theirs", "--yes"));

        List<Program.Result> results = new ParallelWork(2).all(consoles, Supplier::get);

        assertThat(results).extracting(Program.Result::status).as("%s", results).containsExactlyInAnyOrder(0, 1);
        boolean firstWon = results.getFirst().status() == 0;
        assertThat(String.join("\n", results.get(firstWon ? 1 : 0).error()))
                .contains("%s %s: member replace %s of %s@"
                        .formatted(
                                REFUSAL,
                                firstWon ? "theirs" : "prod",
                                firstWon ? one : other,
                                System.getProperty("user.name")));
    }

    @Test
    void aKilledConsoleHoldsOthersBackButNotItself() throws Exception {
        long process = killWhileChanging();

        String refused = adopter.refused("cluster restart found --member etcd1 --yes");
        builder.run("cluster resume prod --yes");

        assertThat(refused)
                .contains(REFUSAL + " found: cluster restart of ", ", process %d, since 20".formatted(process));
        assertNoLock();
    }

    @Test
    @Tag("long")
    void theLockOfAKilledConsoleEndsByItself() throws Exception {
        killWhileChanging();
        long killed = System.nanoTime();
        assertThat(copier.refused("member replace etcd1 theirs")).contains(REFUSAL);

        await("the end of the lock")
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !copier.refused("member replace etcd1 theirs").contains(REFUSAL));

        System.out.println("the lock ended after " + Duration.ofNanos(System.nanoTime() - killed));
        copier.run("cluster abort theirs");
        copier.run("member replace etcd1 theirs --yes");
        assertNoLock();
    }

    /** Returns the id of the process. */
    private static long killWhileChanging() throws Exception {
        Path error = homes.resolve("error");
        Process console = new BuiltProgram(builder.home())
                .start(
                        homes.resolve("output"),
                        error,
                        "cluster restart prod --member etcd3 --soak 3s --yes".split(" "));
        try {
            await("the first step").until(() -> Files.readString(error).contains(": done") || !console.isAlive());
            assertThat(console.isAlive()).as(Files.readString(error)).isTrue();
        } finally {
            console.destroyForcibly().waitFor();
        }
        return console.pid();
    }

    private static void assertNoLock() {
        builder.hostNames().forEach(host -> builder.hosts().run(host, "test", "!", "-e", LOCK));
    }
}
