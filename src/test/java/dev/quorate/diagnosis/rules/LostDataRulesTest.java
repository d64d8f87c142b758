package dev.quorate.diagnosis.rules;

import static dev.quorate.diagnosis.rules.DiagnosisRulesTest.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterHistory;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When {@code recover} may conclude that the data is lost, and which snapshot it then offers. */
class LostDataRulesTest {

    private static final Instant TIME = Instant.parse("2026-12-18T03:00:00Z");

    @Test
    void restoresASnapshotOnlyIfNoMemberHasData() {
        LastSnapshot snapshot = new LastSnapshot(Path.of("a.db"), TIME, 12);

        expect(
                new BrokenCluster().withoutData().withoutData().withoutData().saved(snapshot),
                ClusterCondition.DATA_LOST,
                "recover restore a.db prod");
        expect(new BrokenCluster().withoutData().withoutData().off(), ClusterCondition.DATA_LOST, "");
    }

    @Test
    void asksForDiskSpaceBeforeARecovery() {
        BrokenCluster moved = new BrokenCluster()
                .stopped(2, 9)
                .withFullDisk()
                .withFullDisk()
                .recorded(new ClusterHistory(Instant.MIN, Set.of(), Set.of("etcd1", "etcd2"), Optional.empty()));
        BrokenCluster survivor =
                new BrokenCluster().withFullDisk().withoutData().withoutData();

        assertThat(moved.assessment().diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.MAKE_ROOM_FOR_RECOVERY, Action.FORCE_FROM_MEMBER);
        assertThat(survivor.assessment().diagnosis().steps().getFirst().effect())
                .startsWith("free some disk space on the host of etcd1");
    }

    @Test
    void saysWhyItDoesNotRestoreTheNewestSnapshot() {
        LastSnapshot snapshot = new LastSnapshot(Path.of("a.db"), TIME, 12)
                .skipping(List.of(Path.of("/x/b.db")))
                .mentioning(Optional.of(Path.of("/y/c.db")));

        Assessment assessment = new BrokenCluster()
                .withoutData()
                .withoutData()
                .withoutData()
                .saved(snapshot)
                .assessment();

        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .endsWith(
                        "; the newer snapshot b.db is damaged or unreadable; a newer snapshot was saved as /y/c.db, which you can restore instead");
    }

    @Test
    void doesNotCallDataLostThatAnUnreachableHostMayHave() {
        Assessment assessment =
                new BrokenCluster().withoutData().withoutData().off().assessment();

        assertThat(assessment.diagnosis().advice().getLast().text())
                .startsWith("recover restore FILE prod --without etcd3 (only if the host of etcd3 is permanently lost");
        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .startsWith("start the host of etcd3, then run recover again");
    }

    @Test
    void neverCallsDataLostWhileAMemberAnswers() {
        assertThat(new BrokenCluster()
                        .serving()
                        .withoutData()
                        .withoutData()
                        .assessment()
                        .condition())
                .isEqualTo(ClusterCondition.UNREADABLE);
    }

    @Test
    void givesNothingUpBeforeAllDataIsRead() {
        Assessment assessment =
                new BrokenCluster().stopped(2, 9).unreadable().withoutData().assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.UNREADABLE);
        assertThat(assessment.diagnosis().reasons()).containsExactly("etcd2: permission denied");
    }
}
