package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One console restarts a real cluster, and one on another machine pauses, aborts or continues that. */
@Timeout(180)
class PausedChangeIT {
    private static final String RESTART = "cluster restart lab --soak 0s --yes";
    private static final Pattern RESTARTED = Pattern.compile("\\[ *\\d+%] Restart (\\w+): done.*");

    @TempDir
    private static Path first;

    @TempDir
    private static Path second;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = LocalCluster.of(first, 3);
        cluster.up();
        Path own = cluster.known().clusterDirectory().directory();
        Path copy = Files.createDirectories(second.resolve("clusters/lab"));
        Shell.run(own, List.of("cp", "-a", "cluster.yaml", "journal", "pki", copy.toString()));
        Files.createSymbolicLink(copy.resolve("members"), own.resolve("members"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aPausedRestartHoldsOtherChangesBackAndIsContinuedElsewhere() {
        Program.Result paused = restart(() -> new Program(second).runCommand("cluster pause lab"));
        List<Program.Result> others = Stream.of(
                        "pki rotate-ca lab --yes",
                        RESTART + " --member etcd1",
                        "cluster grow etcd4=127.0.0.4 lab --yes")
                .map(line -> new Program(first).runCommand(line))
                .toList();
        Program.Result resumed = new Program(second).runCommand("cluster resume lab --yes");

        assertStopped(paused, "paused by");
        assertThat(others)
                .allSatisfy(other -> assertThat(other.error())
                        .anyMatch(line -> line.contains("'cluster restart' has not finished: it was paused by")));
        assertThat(first.resolve("clusters/lab/pki/next")).doesNotExist();
        assertThat(restarted(resumed)).hasSize(2).doesNotContainAnyElementsOf(restarted(paused));
        assertNothingToResume();
    }

    @Test
    void anAbortedRestartIsForgotten() {
        Program.Result aborted = restart(() -> new Program(second).runCommand("cluster abort lab"));

        assertStopped(aborted, "aborted by");
        assertNothingToResume();
        assertThat(new Program(first).runCommand(RESTART + " --dry-run --debug").output())
                .contains("record restart on lab", restarted(aborted).getFirst());
    }

    /** The abort itself changes the applied settings, by dropping a target that no member has got. */
    @Test
    void anAbortAfterAnotherProcessDoesNotBeginAgain() throws IOException {
        restart(() -> new Program(first).runCommand("cluster pause lab"));
        ClusterDirectory directory = cluster.known().clusterDirectory();
        new AppliedJournal(directory)
                .setTarget(Optional.of(
                        Files.readString(directory.file()).replaceAll("(election-timeout\\W+)500", "$1600")));
        Files.setLastModifiedTime(directory.directory().resolve("lock"), FileTime.fromMillis(0));

        Program.Result aborted = new Program(first).commandSucceeds("cluster abort lab");

        assertThat(aborted.errorText()).contains("is abandoned");
        assertThat(AppliedSettings.read(directory).isUniform()).isTrue();
        assertNothingToResume();
    }

    @Test
    void aSecondConsoleIsRefusedUnlessItAsksToTakeOver() {
        List<Program.Result> others = new ArrayList<>();

        Program.Result taken = restart(() -> {
            others.add(new Program(second).runCommand(RESTART));
            others.add(new Program(second).runCommand("cluster resume lab --yes"));
        });

        assertThat(others.getFirst().error())
                .anyMatch(line -> line.contains("'cluster restart' has not finished: it was started by"));
        assertThat(restarted(others.getLast())).as(others.getLast().text()).hasSize(2);
        assertStopped(taken, "another console took it over");
        assertNothingToResume();
    }

    private static void assertStopped(Program.Result result, String reason) {
        assertThat(result.error()).anyMatch(line -> line.contains("stopped before the step") && line.contains(reason));
        assertThat(result.status()).isOne();
        assertThat(restarted(result)).hasSize(1);
    }

    private static void assertNothingToResume() {
        assertThat(new Program(first).runCommand("cluster resume lab --yes").error())
                .anyMatch(line -> line.contains("no rolling change of lab is in progress"));
    }

    private static Program.Result restart(Runnable afterEachMember) {
        return new Program(first)
                .noting(line -> {
                    if (RESTARTED.matcher(line).matches()) {
                        afterEachMember.run();
                    }
                })
                .runCommand(RESTART);
    }

    private static List<String> restarted(Program.Result result) {
        return result.error().stream()
                .map(RESTARTED::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .toList();
    }
}
