package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.console.help.EveryStatement;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console is killed at step boundaries of {@code cluster up}, of bare hosts and of a cluster that runs, which gets another
 * configuration and one member more; running it again goes on where it was.
 */
@Tag("hosts")
class KilledConsoleE2E {

    private static final int MAX_RUNS = 60;
    private static final Pattern CHANGED = Pattern.compile("(?m)^\\[ *\\d+%] ([A-Za-z ]+) on \\S+.*: done");
    private static final Set<String> STEPS = Set.of(
            "issue certificates",
            "install binaries",
            "create user",
            "prepare directories",
            "distribute certificates",
            "record installations",
            "write node configuration",
            "write unit",
            "start member");
    private static final Set<String> STEPS_ON_A_CLUSTER_THAT_RUNS = Set.of(
            "write node configuration",
            "restart member",
            "distribute certificates",
            "add member",
            "write unit",
            "start member",
            "promote member");

    @TempDir
    private Path home;

    private final TestHosts hosts = TestHosts.fresh(4);
    private BuiltProgram quorate;
    private Path file;

    @BeforeEach
    void open() {
        quorate = new BuiltProgram(home);
        file = home.resolve("killed.yaml");
    }

    private void writeFile(List<String> members, String more) throws IOException {
        StringBuilder text = new StringBuilder("name: killed\ntoken: killed-console\nmembers:\n");
        for (String name : members) {
            text.append("  - {name: %s, address: %s}%n".formatted(name, hosts.address(name)));
        }
        text.append("etcd: {version: %s, source: %s, programs: [etcd]}%n"
                        .formatted(
                                EtcdBinaries.V3_6,
                                EtcdBinaries.etcd(EtcdBinaries.V3_6).getParent()))
                .append("ssh: {user: root, identity: %s, known-hosts: %s}%n".formatted(hosts.key(), hosts.knownHosts()))
                .append(more);
        Files.writeString(file, text);
    }

    @Test
    void convergesAfterAFewKillsAndKeepsASecondConsoleOut() throws Exception {
        Set<String> founding = Set.of("distribute certificates", "start member");
        Set<String> growing = Set.of("add member", "restart member");
        Set<String> left = new HashSet<>(founding);
        left.addAll(growing);

        converges(founding, growing, left::remove);
        assertASecondConsoleIsToldWhoIsAtIt();
    }

    @Test
    @Tag("long")
    void convergesAfterAKillAtEveryStep() throws Exception {
        converges(STEPS, STEPS_ON_A_CLUSTER_THAT_RUNS, _ -> true);
    }

    /** The two sets are the steps after which it must have been killed; {@code kills} chooses where it is. */
    private void converges(Set<String> founding, Set<String> growing, Predicate<String> kills) throws Exception {
        writeFile(List.of("etcd1", "etcd2", "etcd3"), "");
        assertThat(killedUntilDone(kills)).containsAll(founding);
        assertSettled(3);
        EveryStatement.check(quorate, "killed");
        assertThat(quorate.run("explain", "cluster", "down", "killed").output())
                .contains("etcd2 (SSH to " + hosts.address("etcd2") + ")", "/etc/etcd");

        writeGrown();
        assertThat(killedUntilDone(kills)).containsAll(growing);
        assertSettled(4);
    }

    private void writeGrown() throws IOException {
        writeFile(List.of("etcd1", "etcd2", "etcd3", "etcd4"), "configuration: {options: {snapshot-count: 20000}}\n");
    }

    /** After which steps it was killed before it ran through. */
    private Set<String> killedUntilDone(Predicate<String> kills) throws Exception {
        Set<String> killedAfter = new TreeSet<>();
        int runs = 0;
        for (Optional<String> step = runAndKill(kills); step.isPresent(); step = runAndKill(kills)) {
            killedAfter.add(step.get());
            runs++;
            assertThat(runs).as("runs that were killed").isLessThan(MAX_RUNS);
        }
        return killedAfter;
    }

    private void assertSettled(int members) throws Exception {
        BuiltProgram.Result again = up();
        assertThat(again.error()).contains("cluster up: already up to date");
        assertThat(again.output()).contains("quorum: %1$d of %1$d voting members are healthy".formatted(members));
    }

    private void assertASecondConsoleIsToldWhoIsAtIt() throws Exception {
        Path error = Files.createTempFile(home, "error", "");
        Process first = quorate.start(
                Files.createTempFile(home, "output", ""),
                error,
                "cluster",
                "restart",
                "--file",
                file.toString(),
                "--yes");
        Path lock = home.resolve("quorate/clusters/killed/lock");
        new LoggedProcess(first, error)
                .await("the lock")
                .atMost(Duration.ofMinutes(5))
                .until(() -> Files.exists(lock) && Files.size(lock) > 0);

        BuiltProgram.Result second = up();
        first.destroyForcibly().waitFor();

        assertThat(second.status()).isEqualTo(1);
        assertThat(second.error())
                .contains("another console is changing killed: cluster restart of %s, process %d, since 20"
                        .formatted(System.getProperty("user.name"), first.pid()));
        assertThat(up().error()).doesNotContain("another console");
    }

    private BuiltProgram.Result up() throws Exception {
        return quorate.run("cluster", "up", "--file", file.toString(), "--yes");
    }

    /** Kills the console as soon as it says that it changed something in a chosen step; answers what, or nothing where nothing was. */
    private Optional<String> runAndKill(Predicate<String> kills) throws Exception {
        Path error = Files.createTempFile(home, "error", "");
        Process process = quorate.start(
                Files.createTempFile(home, "output", ""),
                error,
                "cluster",
                "up",
                "--file",
                file.toString(),
                "--yes",
                "--debug");
        var killed = new AtomicReference<Optional<String>>(Optional.empty());
        try {
            soon().until(() -> {
                boolean ended = !process.isAlive();
                killed.set(CHANGED.matcher(Files.readString(error))
                        .results()
                        .map(step -> step.group(1))
                        .filter(kills)
                        .findFirst());
                return ended || killed.get().isPresent();
            });
        } finally {
            process.destroyForcibly().waitFor();
        }
        if (killed.get().isEmpty()) {
            assertThat(process.exitValue()).as(Files.readString(error)).isZero();
        }
        return killed.get();
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(5));
    }
}
