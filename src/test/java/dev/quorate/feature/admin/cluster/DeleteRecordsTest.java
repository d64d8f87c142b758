package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeleteRecordsTest {

    @Test
    void keepsOnlyWhatOutlivesTheCluster(@TempDir Path home) throws Exception {
        var cluster = new ClusterDirectory(home);
        List<String> deleted =
                List.of("moves/etcd1", "rejoining-etcd1", "own-recovery", "added-endpoints", "schedule", "joined");
        List<String> kept = List.of("backups", "seen-1f", "undo", "shared", "notes.txt");
        for (String name : Stream.concat(deleted.stream(), kept.stream()).toList()) {
            ClusterFile.write(cluster.journal().resolve(name), "", false);
        }
        var step = new DeleteRecords(new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real())), cluster);

        step.apply();

        assertThat(deleted).noneMatch(name -> Files.exists(cluster.journal().resolve(name)));
        assertThat(kept).allMatch(name -> Files.exists(cluster.journal().resolve(name)));
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }
}
