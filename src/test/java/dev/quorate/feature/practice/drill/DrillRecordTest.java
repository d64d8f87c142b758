package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrillRecordTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir
    private Path directory;

    private DrillRecord record() {
        String text = SpecWriter.write(ClusterSpec.of("lab", List.of(NodeSpec.of("etcd1", "10.0.0.1"))), "a \\ é");
        ClusterDocument before = ClusterDocument.parse(directory.resolve("cluster.yaml"), text);
        return new DrillRecord(
                Drill.QUORUM_LOST,
                false,
                "mark",
                List.of("etcd1", "etcd2"),
                before,
                Optional.of(NOON),
                Optional.empty());
    }

    @Test
    void theTimeEndsAtTheFirstCheckThatPassedInAnyConsole() {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory);
        record().withRepair(NOON.plusSeconds(42)).write(clusterDirectory);

        DrillRecord later = DrillRecord.find(clusterDirectory).orElseThrow().withRepair(NOON.plusSeconds(600));

        assertThat(later.timeToRepair()).contains(Duration.ofSeconds(42));
        assertThat(later.victims()).containsExactly("etcd1", "etcd2");
        assertThat(later.before().text()).isEqualTo(record().before().text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "drill=FLOOD", "drill=DISK_LOST", "drill=DISK_LOST\nmark=m\nvictims=\nbefore=\ndisaster=noon"
            })
    void aDamagedRecordIsReportedWithItsFile(String text) throws IOException {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory);
        Path file = Files.writeString(
                Files.createDirectories(clusterDirectory.drill()).resolve("drill.properties"), text);

        assertThatThrownBy(() -> DrillRecord.find(clusterDirectory))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void aSecretDrillIsNamedOnlyAfterItIsPassed() {
        ClusterDirectory clusterDirectory = new ClusterDirectory(directory);
        new DrillRecord(Drill.NO_SPACE, true, "mark", List.of(), record().before(), Optional.of(NOON), Optional.empty())
                .write(clusterDirectory);

        DrillRecord secret = DrillRecord.find(clusterDirectory).orElseThrow();

        assertThat(secret.shownName()).isEqualTo("random");
        assertThat(secret.withRepair(NOON).shownName()).isEqualTo("no-space");
    }
}
