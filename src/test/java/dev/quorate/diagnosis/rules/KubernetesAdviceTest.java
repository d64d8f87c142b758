package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.KubernetesEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubernetesAdviceTest {
    private final BrokenCluster healthy =
            new BrokenCluster().serving().serving().serving();
    private final BrokenCluster down =
            new BrokenCluster().stopped(2, 9).stopped(2, 9).stopped(2, 9);

    @Test
    void aHealthyEtcdIsNotEnough() {
        Diagnosis stopped = healthy.with(MemberFixtures.API_SERVER_STOPPED).diagnosis();
        Diagnosis expired = healthy.with(MemberFixtures.KUBEADM_EXPIRED).diagnosis();

        assertThat(stopped.condition()).isEqualTo(ClusterCondition.RECOVERING);
        assertThat(stopped.advice()).map(Advice::command).containsExactly("kube restart prod");
        assertThat(expired.condition()).isEqualTo(ClusterCondition.CERTIFICATES_EXPIRED);
        assertThat(expired.advice()).map(Advice::command).containsExactly("recover certificates prod");
    }

    @Test
    void aControllerManagerThatARestoreLeftStoppedIsStarted() {
        Diagnosis found = healthy.with(new KubernetesEvidence(
                        Optional.empty(), List.of(), List.of("etcd1"), List.of(), Map.of(), Map.of()))
                .diagnosis();

        assertThat(found.advice()).map(Advice::command).containsExactly("kube restart prod");
    }

    @Test
    void apiServersAreStartedAfterEtcd() {
        List<Advice> advice =
                down.with(MemberFixtures.API_SERVER_STOPPED).diagnosis().steps();

        assertThat(advice).map(Advice::command).startsWith("cluster up prod --start-only", "kube restart prod");
    }

    @Test
    void aRecoveryThatIsContinuedStartsThemItself() {
        var recovery = new UnfinishedRecovery(
                "recover restore /a.db", Duration.ofMinutes(1), RecoveryPhase.REPLACING, List.of(), Optional.empty());

        Diagnosis found =
                down.during(recovery).with(MemberFixtures.API_SERVER_STOPPED).diagnosis();

        assertThat(found.advice())
                .map(Advice::command)
                .containsExactly("recover restore /a.db prod", "recover abort prod");
        assertThat(found.causes()).map(Cause::kind).contains(Cause.Kind.API_SERVER_STOPPED);
    }
}
