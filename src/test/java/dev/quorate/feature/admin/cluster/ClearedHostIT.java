package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster file still has a member whose host was cleared, or has lost files. */
class ClearedHostIT {

    @Test
    void anotherMemberIsReplacedWithoutWritingToIt(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            var shrink = new ShrinkCluster(cluster.known().member("etcd3"), PlanOptions.NONE, LocalCluster::save);
            PlanListener killed = new PlanListener() {
                @Override
                public void stepApplying(Step step) {
                    if (step.title().equals("remove binaries")) {
                        throw new IllegalStateException("killed");
                    }
                }
            };
            assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), shrink, killed))
                    .hasMessageContaining("killed");

            new Program(home).findingEtcd().commandSucceeds("member replace etcd2 lab --yes");

            assertThat(cluster.state().votes().healthy()).isEqualTo(2);
            assertThat(cluster.layout("etcd3").spec().certificates().directory())
                    .doesNotExist();
        }
    }

    @Test
    void aLostDirectoryOfCertificatesDoesNotStopAReplacementHalfway(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 5)) {
            cluster.up();
            Path directory = cluster.layout("etcd3").spec().certificates().directory();
            Files.move(directory, home.resolve("lost"));
            Node replaced = cluster.layout("etcd2").node();
            replaced.services().stop(replaced.service());

            new Program(home).findingEtcd().commandSucceeds("member replace etcd2 lab --yes");

            assertThat(cluster.state().votes().healthy()).isEqualTo(5);
        }
    }
}
