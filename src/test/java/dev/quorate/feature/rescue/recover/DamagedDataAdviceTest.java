package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DamagedDataAdviceTest {

    private static final Instant TIME = Instant.parse("2026-12-18T03:00:00Z");

    @Test
    void prefersADatabaseToAnOlderSnapshot() {
        Assessment assessment = withSnapshot(400).assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.ALL_DAMAGED);
        assertThat(assessment.advice())
                .extracting(Advice::command)
                .containsExactly("recover force-new-cluster prod", "recover restore a.db prod");
        assertThat(assessment.advice().getFirst().effect())
                .contains("from etcd2 with its database, up to revision 500");
    }

    @Test
    void prefersANewerSnapshotUnlessItIsOfAFormerCluster() {
        assertThat(withSnapshot(600).assessment().advice())
                .extracting(Advice::command)
                .containsExactly("recover restore a.db prod", "recover force-new-cluster prod");
        assertThat(withSnapshot(600)
                        .createdAt(TIME.plusSeconds(1))
                        .assessment()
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
        assertThat(assessment.advice().getFirst().effect()).contains("from etcd2 with its database");
    }

    @Test
    void asksFirstWhetherTheDiskOfAMissingLogIsMounted() {
        assertThat(new BrokenCluster().withoutLog().assessment().advice())
                .satisfiesExactly(
                        first -> assertThat(first.effect()).contains("log of etcd1 is mounted"),
                        second -> assertThat(second.command()).isEqualTo("recover force-new-cluster prod"));
        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .withoutLog()
                        .assessment()
                        .advice()
                        .getFirst()
                        .effect())
                .contains("log of etcd3 is mounted", "recover member etcd3 prod");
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
        assertThat(assessment.advice())
                .extracting(Advice::command)
                .containsExactly("recover force-new-cluster prod --from etcd1", "cluster up prod");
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

        assertThat(assessment.advice())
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
