package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class QuorumSummaryTest {

    @Test
    void saysHowManyMoreMayFail() throws Exception {
        ClusterState state = state(
                cluster(3).answering("m1", 1, 1, 9).answering("m2", 2, 1, 9).answering("m3", 3, 1, 9));

        check(
                state,
                "quorum: 3 of 3 voting members are healthy (2 needed). The cluster can tolerate 1 failure.",
                ClusterCondition.HEALTHY,
                "");
    }

    @Test
    void saysThatASingleMemberHasNoRoom() throws Exception {
        ClusterState state = state(cluster(1).answering("m1", 1, 1, 9));

        check(
                state,
                "quorum: 1 of 1 voting member is healthy (1 needed). The cluster cannot tolerate a failure.",
                ClusterCondition.HEALTHY,
                "");
    }

    @Test
    void leavesTheRepairOfAMemberToRecover() throws Exception {
        ClusterState state = state(cluster(3).answering("m1", 1, 1, 9).answering("m2", 2, 1, 9));

        check(
                state,
                "quorum: 2 of 3 voting members are healthy (2 needed). The cluster cannot tolerate a failure.",
                ClusterCondition.DEGRADED,
                "recover");
    }

    @Test
    void saysWhatItTakesToComeBack() throws Exception {
        ClusterState state = state(cluster(5).answering("m1", 1, 0, 9).answering("m2", 2, 0, 9));

        check(
                state,
                "NO QUORUM: 0 of 5 voting members are healthy (3 needed). The cluster cannot accept"
                        + " writes. A member without a leader does not count as healthy.",
                ClusterCondition.NO_QUORUM,
                "recover");
    }

    @Test
    void noticesThatEnoughMembersRunWithoutALeader() throws Exception {
        ClusterState state = state(cluster(3).answering("m1", 1, 0, 9).answering("m2", 2, 0, 9));

        check(
                state,
                "NO QUORUM: 0 of 3 voting members are healthy (2 needed). The cluster cannot accept"
                        + " writes. A member without a leader does not count as healthy.",
                ClusterCondition.LEADERLESS,
                "recover");
    }

    @Test
    void putsAlarmsBeforeAbsentMembers() throws Exception {
        ClusterState state = state(
                cluster(3).answering("m1", 1, 1, 9, "memberID:1 alarm:NOSPACE ").answering("m2", 2, 1, 9));

        check(
                state,
                "quorum: 2 of 3 voting members are healthy (2 needed). The cluster cannot tolerate a failure.",
                ClusterCondition.NO_SPACE,
                "recover");
    }

    @Test
    void advisesToMakeRoomIfAllMembersServe() throws Exception {
        ClusterState state = state(cluster(1).answering("m1", 1, 1, 9, "memberID:1 alarm:NOSPACE "));

        check(
                state,
                "quorum: 1 of 1 voting member is healthy (1 needed). The cluster cannot tolerate a failure.",
                ClusterCondition.NO_SPACE,
                "space recover");
    }

    @Test
    void doesNotCountTheVotesOfAProxy() throws Exception {
        ClusterState state =
                state(new FakeCluster("proxy").member(0, "host", "elsewhere").answering("proxy", 2, 1, 9));

        check(state, "quorum: the cluster has a leader; a gRPC proxy hides its members", ClusterCondition.HEALTHY, "");
    }

    private static void check(ClusterState state, String summary, ClusterCondition condition, String next) {
        assertThat(QuorumSummary.of(state, false)).isEqualTo(summary);
        assertThat(DiagnosisRules.diagnose(state).condition()).isEqualTo(condition);
        assertThat(DiagnosisRules.diagnose(state).next()).isEqualTo(next);
    }

    private static FakeCluster cluster(int members) {
        FakeCluster cluster = new FakeCluster("m1");
        for (int i = 1; i <= members; i++) {
            cluster.member(i, "etcd" + i, "m" + i);
        }
        return cluster;
    }

    private static ClusterState state(FakeCluster cluster) throws InterruptedException {
        return (ClusterState) ClusterProbe.probe(cluster, Duration.ofSeconds(2));
    }
}
