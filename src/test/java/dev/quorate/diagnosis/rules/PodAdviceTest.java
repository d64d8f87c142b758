package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.KubernetesEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodAdviceTest {
    private static final ExternalManagement ALONE =
            new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty());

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
                        first -> assertThat(first).startsWith("start the host of etcd3"),
                        second -> assertThat(second).isEqualTo("member remove etcd3 --context prod"),
                        third -> assertThat(third)
                                .contains("etcd3", "kubeadm join")
                                .doesNotContain("--host "));
    }

    @Test
    void theStaleMemberOfAReinstalledNodeIsRemovedBeforeTheJoin() {
        var blank = new ExternalManagement(
                Optional.of(MemberManifest.missing()), false, Optional.empty(), false, Optional.empty());

        assertThat(advice(new BrokenCluster().serving().serving().withoutData().in(blank)))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("member remove etcd3 --context prod"),
                        second -> assertThat(second).contains("kubeadm join"));
        assertThat(advice(new BrokenCluster().serving().serving().stopped(2, 10).in(blank)))
                .singleElement()
                .asString()
                .contains("kubeadm init phase etcd local");
    }

    @Test
    void withoutAQuorumAReinstalledNodeIsNotToldToJoin() {
        var blank = new ExternalManagement(
                Optional.of(MemberManifest.missing()), false, Optional.empty(), false, Optional.empty());

        assertThat(advice(new BrokenCluster()
                        .leaderless(2, 10)
                        .off()
                        .withoutData()
                        .in(blank)))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("start the host of etcd2"),
                        second -> assertThat(second)
                                .isEqualTo("recover force-new-cluster prod --without etcd2 --without etcd3"));
    }

    private static ExternalManagement restoredByHand() {
        var restore = new SeparateRestore(Path.of("/var/lib/etcd-from-backup"), Path.of("/var/lib/etcd"));
        return new ExternalManagement(Optional.empty(), false, Optional.empty(), false, Optional.of(restore));
    }

    @Test
    void aNodeThatWasRestoredByHandIsASplitWithTwoRepairs() {
        BrokenCluster cluster =
                new BrokenCluster().serving().serving().unanswering().in(restoredByHand());

        assertThat(cluster.assessment().condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(advice(cluster)).containsExactly("recover member etcd3 prod", "recover restore FILE prod");
    }

    @Test
    void aMajorityThatWasRestoredByHandNeedsItsOriginalDirectories() {
        BrokenCluster cluster = new BrokenCluster()
                .leaderless(2, 10)
                .unanswering()
                .in(restoredByHand())
                .unanswering()
                .in(restoredByHand());

        assertThat(advice(cluster))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("etcd2, change /var/lib/etcd-from-backup back to /var/lib/etcd"),
                        second -> assertThat(second)
                                .contains("etcd3, change /var/lib/etcd-from-backup back to /var/lib/etcd"),
                        third -> assertThat(third).isEqualTo("recover restore FILE prod"));
    }

    @Test
    void anExpiredKubeletIsRenewedBeforePodsAreStarted() {
        var kubelet = new ExpiredKubelet("/etc/kubernetes/kubelet.conf", Instant.EPOCH, "cp1", false);
        var kubernetes = new KubernetesEvidence(
                MemberFixtures.PODS.pods(), List.of(), List.of(), List.of(), Map.of(), Map.of("etcd1", kubelet));

        assertThat(new BrokenCluster()
                        .stopped(2, 10)
                        .with(kubernetes)
                        .diagnosis()
                        .advice())
                .map(Advice::action)
                .startsWith(Action.RENEW_KUBELET_CERTIFICATE, Action.START_MEMBERS);
    }

    @Test
    void anotherSystemsWayReplacesOurCommands() {
        ExternalManagement k3s = new ExternalManagement(
                Optional.of(new StepState.Blocked("k3s runs etcd there", "use k3s")),
                true,
                Optional.empty(),
                false,
                Optional.empty());

        assertThat(advice(new BrokenCluster().stopped(2, 10).in(k3s))).containsExactly("use k3s");
    }

    @Test
    void dataIsNotLostWhileAMemberServesIt() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .foreign()
                .in(ALONE)
                .foreign()
                .in(ALONE)
                .deciding();

        assertThat(cluster.assessment().condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(advice(cluster)).first().isEqualTo("recover force-new-cluster prod --from etcd1");
    }
}
