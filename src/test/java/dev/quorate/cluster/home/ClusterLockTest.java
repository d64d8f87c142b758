package dev.quorate.cluster.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterLockTest {

    private static final Clock NOON = Clock.fixed(Instant.parse("2026-11-20T12:00:00Z"), ZoneOffset.UTC);

    @TempDir
    private Path directory;

    @Test
    void refusesASecondChangeAndTellsWhoIsTheFirst() throws Exception {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory.resolve("prod"));

        ClusterLock.during(
                clusterDirectory,
                "cluster up",
                NOON,
                () -> assertThatThrownBy(() -> ClusterLock.during(clusterDirectory, "cluster down", NOON, () -> {
                            throw new AssertionError("both change the cluster");
                        }))
                        .isInstanceOf(OperatorException.class)
                        .hasMessage(
                                "a job in this console is changing prod: cluster up of %s, process %d, since 2026-11-20T12:00:00Z"
                                        .formatted(
                                                System.getProperty("user.name"),
                                                ProcessHandle.current().pid())));
    }

    @Test
    void whatAKilledConsoleLeftBlocksNobody() throws Exception {
        ClusterDirectory clusterDirectory = new ClusterDirectory(Files.createDirectories(directory.resolve("prod")));
        Files.writeString(clusterDirectory.lock(), "cluster up of alice, process 1, since 2026-11-20T11:00:00Z\n");
        StringBuilder done = new StringBuilder();

        ClusterLock.during(clusterDirectory, "cluster up", NOON, () -> done.append("work"));

        assertThat(done).hasToString("work");
        assertThat(clusterDirectory.lock()).isEmptyFile();
    }

    @Test
    void namesThePlanOfAnotherConsoleOnlyWhileItsProcessRuns() throws Exception {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory);
        String plan = "defrag of alice, process %d, since 2026-11-20T11:00:00Z";

        Files.writeString(clusterDirectory.lock(), plan.formatted(1));
        assertThat(ClusterLock.otherHolder(clusterDirectory)).contains(plan.formatted(1));
        Files.writeString(clusterDirectory.lock(), plan.formatted(Integer.MAX_VALUE));
        assertThat(ClusterLock.otherHolder(clusterDirectory)).isEmpty();
    }
}
