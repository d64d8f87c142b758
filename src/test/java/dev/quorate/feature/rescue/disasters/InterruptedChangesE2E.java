package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.Program;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.WriteLoad;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After every step of a change on real hosts, the console is killed or a host is cut off. Running it again finishes it. */
@Tag("hosts")
@Tag("long")
@Timeout(2400)
class InterruptedChangesE2E {
    private static final String REPLACE = "member replace etcd2 --yes --debug";
    private static final String UPGRADE = "cluster upgrade 3.6.16 --soak 0s --yes --debug";
    private static final String ROTATE = "pki rotate-ca --soak 0s --yes --debug";
    private static final Pattern DONE = Pattern.compile("(?m)^\\[ *\\d+%] ([a-z ]+) on .*: done");
    private static final int MAX_RUNS = 40;

    /** Long enough for SSH to give the connection up. */
    private static final Duration MAX_CUT_TIME = Duration.ofSeconds(25);

    @TempDir
    private Path home;

    private HostedCluster cluster;

    /** The steps after which the present change was interrupted. */
    private final List<String> interrupted = new CopyOnWriteArrayList<>();

    /** Runs a line once, and returns whether it came to its end. */
    @FunctionalInterface
    private interface Attempt {
        boolean completes(String line) throws Exception;
    }

    @BeforeEach
    void build() throws IOException {
        cluster = HostedCluster.onFreshHosts(home, 3);
        cluster.up(HostedCluster.etcd(EtcdBinaries.V3_5));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void areFinishedAfterTheConsoleWasKilled() throws Exception {
        assertAllFinish(this::killed);
    }

    @Test
    void areFinishedAfterAHostWasCutOff() throws Exception {
        assertAllFinish(this::cutOff);
    }

    private void assertAllFinish(Attempt attempt) throws Exception {
        Path authority = cluster.directory().resolve("pki/ca.crt");
        String old = Files.readString(authority);

        assertThat(finish(REPLACE, attempt)).contains("save snapshot", "add member", "promote member");
        assertThat(finish(UPGRADE, attempt)).contains("prepare binaries", "restart with other version");
        for (int step = 1; step <= 3; step++) {
            assertThat(finish(ROTATE + " --until-step " + step, attempt))
                    .contains(step == 2 ? "replace certificates" : "restart member");
        }

        assertThat(cluster.run("endpoint status --cluster").output().lines())
                .hasSize(3)
                .allMatch(line -> line.contains("3.6.16"));
        assertThat(authority).content().doesNotContain(old);
        cluster.assertNoDrift();
    }

    private List<String> finish(String line, Attempt attempt) throws Exception {
        interrupted.clear();
        try (WriteLoad load = new WriteLoad(cluster.client(), 1)) {
            for (int runs = 1; !attempt.completes(line); runs++) {
                assertThat(runs).as("runs, interrupted after %s", interrupted).isLessThan(MAX_RUNS);
            }
            WriteLoad.Figures figures = load.end();
            System.out.printf("%s, interrupted %d times: %s%n", line, interrupted.size(), figures);
            assertThat(figures.lost()).isZero();
        }
        if (!line.startsWith(ROTATE)) {
            cluster.assertNoDrift();
        }
        return List.copyOf(interrupted);
    }

    /**
     * The first step that {@code progress} reports as done. Each run saves a snapshot of its own, and must get beyond it. After the last
     * stage the change is complete, and running it again would be another one. So is a replacement once its new voter is recorded:
     * only a look at the alarms follows.
     */
    private Optional<String> boundary(String progress) {
        return DONE.matcher(progress)
                .results()
                .map(found -> found.group(1))
                .filter(step -> !step.equals("save snapshot") || !interrupted.contains(step))
                .filter(step -> !step.equals("record joined members") || !interrupted.contains("promote member"))
                .filter(_ -> !progress.contains(" ...\n"))
                .findFirst();
    }

    private boolean killed(String line) throws Exception {
        Path error = home.resolve("error");
        Process console = new BuiltProgram(home).start(home.resolve("output"), error, line.split(" "));
        while (!console.waitFor(Duration.ofMillis(10))) {
            Optional<String> step = boundary(Files.readString(error));
            if (step.isPresent()) {
                console.destroyForcibly().waitFor();
                interrupted.add(step.get());
                return false;
            }
        }
        assertThat(console.exitValue())
                .as("after %s:%n%s", interrupted, Files.readString(error))
                .isZero();
        return true;
    }

    /** Cuts off the host of the member to replace, or else each host in turn, until the run fails or has waited long enough. */
    private boolean cutOff(String line) throws Exception {
        int before = interrupted.size();
        AtomicReference<String> cut = new AtomicReference<>();
        Consumer<String> cutting =
                note -> boundary(note).filter(_ -> cut.get() == null).ifPresent(step -> {
                    String host = line.equals(REPLACE) ? "etcd2" : "etcd" + (interrupted.size() % 3 + 1);
                    cluster.hosts().cut(host);
                    interrupted.add(step);
                    cut.set(host);
                });
        Program.Running console = cluster.console().noting(cutting).start(line.split(" "));
        while (!console.thread().join(Duration.ofMillis(100)) || cut.get() != null) {
            if (cut.get() != null) {
                console.thread().join(MAX_CUT_TIME);
                cluster.hosts().repair(cut.get());
                cut.set(null);
            }
        }
        Program.Result result = console.result();
        if (!line.equals(REPLACE)) {
            awaitRejoined();
        }
        assertThat(result.status() == 0 || interrupted.size() > before)
                .as("fails though no host was cut off: %s", result.error())
                .isTrue();
        return result.status() == 0;
    }

    /** Until the member that was cut off has a leader again, restarting another one is rightly refused. */
    private void awaitRejoined() {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.console().run("status").output())
                        .contains("3 of 3 voting members are healthy"));
    }
}
