package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.evidence.Custody;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.advice.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodAdviceTest {
    private static final Custody ALONE = new Custody(Optional.empty(), false, Optional.empty(), true);

    /** Its log is longer than that of the others. */
    private static BrokenCluster firstBeganAlone() {
        return new BrokenCluster().stopped(9, 900).in(ALONE);
    }

    private static List<String> advice(BrokenCluster cluster) {
        return cluster.with(MemberFixtures.PODS).diagnosis().advice().stream()
                .map(Advice::instruction)
                .toList();
    }

    @Test
    void aPodThatBeganAloneIsNeitherAVoteNorTheBestData() {
        assertThat(advice(firstBeganAlone().withoutData().stopped(2, 10)))
                .containsExactly("recover force-new-cluster prod --from etcd3");
    }

    @Test
    void withoutOtherDataASnapshotIsNeeded() {
        BrokenCluster cluster = firstBeganAlone().withoutData().withoutData();

        assertThat(cluster.assessment().condition()).isEqualTo(ClusterCondition.DATA_LOST);
        assertThat(advice(cluster)).containsExactly("snapshot list --context prod");
    }

    @Test
    void nextToAQuorumOnlyThatPodIsRebuilt() {
        assertThat(advice(firstBeganAlone().serving().serving())).containsExactly("recover member etcd1 prod");
    }

    @Test
    void aNodeThatIsGoneIsReplacedByKubeadm() {
        assertThat(advice(new BrokenCluster().serving().serving().off()))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("start the hosts of etcd3"),
                        second -> assertThat(second)
                                .contains("etcd3", "kubeadm join")
                                .doesNotContain("--host "));
    }

    @Test
    void anotherSystemsWayReplacesOurCommands() {
        Custody k3s = new Custody(
                Optional.of(new StepState.Blocked("k3s runs etcd there", "use k3s")), true, Optional.empty(), false);

        assertThat(advice(new BrokenCluster().stopped(2, 10).in(k3s))).containsExactly("use k3s");
    }
}
