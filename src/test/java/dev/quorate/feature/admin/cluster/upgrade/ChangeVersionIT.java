package dev.quorate.feature.admin.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Maintenance.DowngradeAction;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.feature.admin.cluster.upgrade.VersionHop.Direction;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.testing.Interruptions;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real cluster of three goes up and down the versions of etcd while a client writes. */
@Timeout(300)
class ChangeVersionIT {

    private static final RestartRules RULES = new RestartRules(false, Duration.ofMillis(400));

    @TempDir
    private Path directory;

    @Tag("long")
    @Test
    void goesUpAndDownWithoutLosingAnAcknowledgedWrite() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            try (SteadyWriter writer = SteadyWriter.impatient(cluster.settings(), "ladder-")) {
                change(cluster, EtcdBinaries.V3_6, Direction.UP);
                change(cluster, EtcdBinaries.V3_7, Direction.UP);
                assertThatThrownBy(() -> change(cluster, EtcdBinaries.V3_5, Direction.DOWN))
                        .isInstanceOf(OperatorException.class)
                        .hasMessageContaining("etcd can change by only one minor version at a time");
                cancelDowngradeLate(cluster.etcd(), "3.6");
                change(cluster, EtcdBinaries.V3_6, Direction.DOWN);

                assertThat(cluster.missing(writer.end())).isEmpty();
                TimeBounds.measure(
                        "longest pause of writes during upgrades and a downgrade",
                        writer.longestGap(),
                        Duration.ofSeconds(8));
            }
            assertThat(cluster.up().changes()).isZero();
        }
    }

    @Test
    void anUpgradeIsFinishedWhereverItWasInterrupted() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            Interruptions interruptions = new Interruptions();

            interruptions.runToTheEnd(listener -> change(cluster, EtcdBinaries.V3_6, Direction.UP, listener));

            assertThat(interruptions.steps())
                    .containsOnlyOnce(
                            "restart with other version on etcd1",
                            "restart with other version on etcd2",
                            "restart with other version on etcd3");
            assertThat(cluster.up().changes()).isZero();
        }
    }

    /** Cancels a downgrade after etcd has lowered the cluster version, which stays so for some seconds. */
    private static void cancelDowngradeLate(RunningCluster cluster, String version) throws InterruptedException {
        new EnableDowngrade(cluster, version).apply();
        try (EtcdClient client = cluster.connect()) {
            client.maintenance().downgrade(DowngradeAction.CANCEL, "");
        }
    }

    /** Brings every member to {@code version} and looks whether it is so. */
    private static void change(LocalCluster cluster, String version, Direction direction) throws InterruptedException {
        change(cluster, version, direction, PlanListener.NONE);
        EtcdVersion wanted = EtcdVersion.parse(version).orElseThrow();
        try (EtcdClient client = cluster.connect()) {
            RunningVersions running = RunningVersions.probe(client);
            assertThat(running.versions()).containsExactly(wanted);
            assertThat(running.cluster()).isEqualTo(wanted.minorVersion());
        }
        assertThat(cluster.known().clusterDirectory().directory().resolve("snapshots"))
                .isNotEmptyDirectory();
    }

    private static void change(LocalCluster cluster, String version, Direction direction, PlanListener listener) {
        EtcdVersion wanted = EtcdVersion.parse(version).orElseThrow();
        EtcdVersion before = cluster.known().spec().etcd().version();
        Optional<VersionStep> step = VersionSteps.known().between(before, wanted);
        cluster.running(version);
        TestRuns.change(
                        cluster.operations(),
                        cluster.known(),
                        new ChangeVersion(new VersionHop(wanted, direction), step, RULES, LocalCluster::save),
                        listener)
                .requireClear();
    }
}
