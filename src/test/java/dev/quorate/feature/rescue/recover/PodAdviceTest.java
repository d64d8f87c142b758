package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodAdviceTest {
    private static final Custody ALONE = new Custody(Optional.empty(), false, Optional.empty(), true);
    private static final ClusterSpec PODS =
            ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"))).withService(ServiceSpec.STATIC_PODS);

    /** Its log is longer than that of the others. */
    private static BrokenCluster firstBeganAlone() {
        return new BrokenCluster().stopped(9, 900).in(ALONE);
    }

    private static List<String> advice(BrokenCluster cluster) {
        return new CustodyAdvice(cluster.assessment(), PODS)
                .assess().advice().stream().map(Advice::action).toList();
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
                .singleElement()
                .asString()
                .contains("etcd3", "kubeadm join")
                .doesNotContain("--host ");
    }

    @Test
    void anotherSystemsWayReplacesOurCommands() {
        Custody k3s = new Custody(
                Optional.of(new StepState.Blocked("k3s runs etcd there", "use k3s")), true, Optional.empty(), false);

        assertThat(advice(new BrokenCluster().stopped(2, 10).in(k3s))).containsExactly("use k3s");
    }
}
