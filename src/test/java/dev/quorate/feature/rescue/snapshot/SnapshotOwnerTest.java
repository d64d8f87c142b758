package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.cluster.identity.ClusterRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotOwnerTest {
    private static final Instant CREATED = Instant.parse("2026-01-02T00:00:00Z");

    @Test
    void aSnapshotOfADeletedClusterWithTheSameNameIsNotABackup() {
        SnapshotOwner owner = new SnapshotOwner(0xb, record(List.of()));

        assertThat(owner.owns(snapshot("b"))).isTrue();
        assertThat(owner.owns(snapshot("a"))).isFalse();
        assertThat(new SnapshotOwner(0xb, Optional.empty()).owns(snapshot("a"))).isFalse();
        assertThat(owner.owns(withoutManifest(CREATED.minusSeconds(5)))).isFalse();
        assertThat(owner.owns(withoutManifest(CREATED.plusSeconds(5)))).isTrue();
    }

    @Test
    void aSnapshotFromBeforeARecoveryIsABackup() {
        assertThat(new SnapshotOwner(0xb, record(List.of(0xaL))).owns(snapshot("a")))
                .isTrue();
        assertThat(new SnapshotOwner(0xc, record(List.of(0xaL))).owns(snapshot("a")))
                .isFalse();
    }

    private static Optional<ClusterRecord> record(List<Long> retired) {
        return Optional.of(new ClusterRecord(0xb, "token", CREATED, CREATED, 1, Map.of(), retired, List.of()));
    }

    private static StoredSnapshot withoutManifest(Instant saved) {
        return new StoredSnapshot(Path.of("a.db"), saved, 1, Optional.empty());
    }

    private static StoredSnapshot snapshot(String clusterId) {
        return new StoredSnapshot(
                Path.of("a.db"),
                CREATED,
                1,
                SnapshotManifest.parse("{\"saved\":\"%s\",\"clusterId\":\"%s\",\"revision\":1,\"sha256\":\"\"}"
                        .formatted(CREATED, clusterId)));
    }
}
