package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class QuorumSummaryTest {

    @Test
    void saysHowManyMoreMayFail() throws Exception {
        QuorumSummary verdict = verdict(
                cluster(3).answering("m1", 1, 1, 9).answering("m2", 2, 1, 9).answering("m3", 3, 1, 9));

        assertThat(verdict)
                .isEqualTo(new QuorumSummary("quorum: 3 of 3 voting members healthy, 2 needed; one more may fail", ""));
    }

    @Test
    void saysThatASingleMemberHasNoRoom() throws Exception {
        QuorumSummary verdict = verdict(cluster(1).answering("m1", 1, 1, 9));

        assertThat(verdict)
                .isEqualTo(new QuorumSummary("quorum: 1 of 1 voting member healthy, 1 needed; no more may fail", ""));
    }

    @Test
    void namesTheMemberToLookAfter() throws Exception {
        QuorumSummary verdict = verdict(cluster(3).answering("m1", 1, 1, 9).answering("m2", 2, 1, 9));

        assertThat(verdict)
                .isEqualTo(new QuorumSummary(
                        "quorum: 2 of 3 voting members healthy, 2 needed; no more may fail",
                        "restore etcd3 before anything else fails"));
    }

    @Test
    void saysWhatItTakesToComeBack() throws Exception {
        QuorumSummary verdict = verdict(cluster(5).answering("m1", 1, 0, 9).answering("m2", 2, 0, 9));

        assertThat(verdict.text())
                .isEqualTo("NO QUORUM: 0 of 5 voting members healthy, 3 needed; nothing can be written");
        assertThat(verdict.next())
                .isEqualTo(
                        "restart or repair 1 of etcd3, etcd4, etcd5; lost members cannot be removed now, because that"
                                + " needs a quorum too");
    }

    @Test
    void looksAtTheNetworkWhenEnoughMembersRunWithoutALeader() throws Exception {
        QuorumSummary verdict = verdict(cluster(3).answering("m1", 1, 0, 9).answering("m2", 2, 0, 9));

        assertThat(verdict.next())
                .isEqualTo("etcd1, etcd2 run without a leader:"
                        + " wait for an election, then check the network between them");
    }

    @Test
    void putsAlarmsBeforeAbsentMembers() throws Exception {
        QuorumSummary verdict = verdict(
                cluster(3).answering("m1", 1, 1, 9, "memberID:1 alarm:NOSPACE ").answering("m2", 2, 1, 9));

        assertThat(verdict.next()).isEqualTo("NOSPACE alarm, writes are refused: run space recover");
    }

    private static FakeCluster cluster(int members) {
        FakeCluster cluster = new FakeCluster("m1");
        for (int i = 1; i <= members; i++) {
            cluster.member(i, "etcd" + i, "m" + i);
        }
        return cluster;
    }

    private static QuorumSummary verdict(FakeCluster cluster) throws InterruptedException {
        return QuorumSummary.of((ClusterState) ClusterProbe.look(cluster, Duration.ofSeconds(2)));
    }

    @Test
    void doesNotCountTheVotesOfAProxy() throws Exception {
        QuorumSummary verdict =
                verdict(new FakeCluster("proxy").member(0, "host", "elsewhere").answering("proxy", 2, 1, 9));

        assertThat(verdict.text()).isEqualTo("quorum: the cluster has a leader; a gRPC proxy hides its members");
    }
}
