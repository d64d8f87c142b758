package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.recover.plan.RecoveryPhase;
import dev.quorate.feature.rescue.recover.plan.UnfinishedRecovery;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubernetesAdviceTest {
    private static final KubernetesAdvice.Found STOPPED = new KubernetesAdvice.Found(List.of("stopped"), List.of());
    private static final KubernetesAdvice.Found EXPIRED = new KubernetesAdvice.Found(List.of(), List.of("expired"));

    private final Assessment healthy =
            new BrokenCluster().serving().serving().serving().assessment();
    private final Assessment down =
            new BrokenCluster().stopped(2, 9).stopped(2, 9).stopped(2, 9).assessment();

    @Test
    void aHealthyEtcdIsNotEnough() {
        assertThat(KubernetesAdvice.with(healthy, STOPPED).condition()).isEqualTo(ClusterCondition.RECOVERING);
        assertThat(KubernetesAdvice.with(healthy, STOPPED).advice())
                .map(Advice::command)
                .containsExactly("kube restart prod");
        assertThat(KubernetesAdvice.with(healthy, EXPIRED).condition())
                .isEqualTo(ClusterCondition.CERTIFICATES_EXPIRED);
        assertThat(KubernetesAdvice.with(healthy, EXPIRED).advice())
                .map(Advice::command)
                .containsExactly("recover certificates prod");
    }

    @Test
    void apiServersAreStartedAfterEtcd() {
        List<Advice> advice = KubernetesAdvice.with(down, STOPPED).advice();

        assertThat(advice).map(Advice::command).startsWith("cluster up prod", "kube restart prod");
        assertThat(advice.get(1).further()).isTrue();
    }

    @Test
    void aRecoveryThatIsContinuedStartsThemItself() {
        var recovery = new UnfinishedRecovery(
                "recover restore /a.db", Duration.ofMinutes(1), RecoveryPhase.REPLACING, List.of(), Optional.empty());

        Assessment found = KubernetesAdvice.with(new RecoveryAdvice(down, recovery).assess(), STOPPED);

        assertThat(found.advice())
                .map(Advice::command)
                .containsExactly("recover restore /a.db prod", "recover abort prod");
        assertThat(found.reasons()).contains("stopped");
    }
}
