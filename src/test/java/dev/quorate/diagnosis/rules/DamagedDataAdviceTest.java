package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamagedDataAdviceTest {

    private static final Instant TIME = Instant.parse("2026-12-18T03:00:00Z");

    @Test
    void prefersADatabaseToAnOlderSnapshot() {
        Assessment assessment = withSnapshot(400).assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.ALL_DAMAGED);
        assertThat(assessment.diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly("recover force-new-cluster prod", "recover restore a.db prod");
        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .contains(
                        "from the data of etcd2, using only its database",
                        "at most the writes since 2026-12-18 03:00 UTC, after revision 500");
    }

    @Test
    void prefersANewerSnapshotUnlessItIsOfAFormerCluster() {
        assertThat(withSnapshot(600).diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly("recover restore a.db prod", "recover force-new-cluster prod");
        assertThat(withSnapshot(600)
                        .createdAt(TIME.plusSeconds(1))
                        .diagnosis()
                        .advice()
                        .getFirst()
                        .command())
                .isEqualTo("recover force-new-cluster prod");
    }

    @Test
    void prefersDamagedDataToAnUndamagedLogThatEndsEarlier() {
        Assessment assessment = new BrokenCluster()
                .stopped(2, 9)
                .withDatabaseOnly(500)
                .withoutData()
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .contains("from the data of etcd2, using only its database");
    }

    @Test
    void prefersALogWithCommittedEntriesToOneOfALaterTermThatLacksThem() {
        Assessment assessment = new BrokenCluster()
                .stopped(5, 8)
                .stopped(2, 10)
                .withoutData()
                .withoutData()
                .withoutData()
                .assessment();

        assertThat(assessment.diagnosis().advice().getFirst().members()).containsExactly("etcd2");
    }

    @Test
    void asksFirstWhetherTheDiskOfAMissingLogIsMounted() {
        assertThat(new BrokenCluster().withoutLog().diagnosis().advice())
                .satisfiesExactly(
                        first -> assertThat(first.effect()).contains("log of etcd1 is mounted"),
                        second -> assertThat(second.command()).isEqualTo("recover force-new-cluster prod"));
        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .withoutLog()
                        .diagnosis()
                        .advice())
                .extracting(Advice::action, Advice::members, Advice::conditional)
                .containsExactly(
                        tuple(Action.MOUNT_LOG, List.of("etcd3"), false),
                        tuple(Action.REBUILD_MEMBER, List.of("etcd3"), true));
    }

    @Test
    void doesNotJustStartMembersWhoseDisksWereRolledBack() {
        Assessment assessment = new BrokenCluster()
                .stoppedAt(40)
                .stoppedAt(40)
                .stoppedAt(40)
                .had(80, true)
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.ROLLED_BACK);
        assertThat(assessment.diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly("recover force-new-cluster prod --from etcd1", "cluster up prod --start-only");
        assertThat(assessment.diagnosis().advice())
                .as("revision 40 may have been written after the reset")
                .allMatch(step -> step.loss().writes() && step.loss().keptRevision() == 0);
        assertThat(new BrokenCluster()
                        .stoppedAt(80)
                        .stoppedAt(80)
                        .stoppedAt(80)
                        .had(80, true)
                        .assessment()
                        .condition())
                .isEqualTo(ClusterCondition.STOPPED);
    }

    @Test
    void removesTheSecondDamagedMemberBeforeTheFirstJoinsAgain() {
        Assessment assessment = new BrokenCluster()
                .serving()
                .serving()
                .serving()
                .damaged()
                .damaged()
                .assessment();

        assertThat(assessment.diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly(
                        "member remove etcd5 --context prod", "recover member etcd4 prod", "recover member etcd5 prod");
    }

    private static BrokenCluster withSnapshot(long revision) {
        return new BrokenCluster()
                .damaged()
                .withDatabaseOnly(500)
                .withoutData()
                .saved(new LastSnapshot(Path.of("a.db"), TIME, revision));
    }
}
