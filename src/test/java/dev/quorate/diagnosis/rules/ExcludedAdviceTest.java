package dev.quorate.diagnosis.rules;

import static dev.quorate.diagnosis.rules.MemberFixtures.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterHistory;
import dev.quorate.diagnosis.evidence.ClusterSides;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The advice about members that a recovery has excluded. */
class ExcludedAdviceTest {
    @Test
    void startsOnlyTheHostsOfTheRecoveredCluster() {
        var cluster = new BrokenCluster().serving().serving().off().withExcluded(true);

        assertThat(cluster.diagnosis().steps())
                .extracting(Advice::action, Advice::members)
                .containsExactly(
                        tuple(Action.START_HOSTS, List.of("etcd3")), tuple(Action.KEEP_EXCLUDED, List.of("etcd4")));
        assertThat(cluster.diagnosis().steps().getLast().effect())
                .contains("'recover fence prod'")
                .doesNotContain("no data is lost");
    }

    @Test
    void startsAMemberThatWasAddedAgainWithOtherTools() {
        var cluster = new BrokenCluster().serving().serving().off().recoveredAs(CLUSTER, CLUSTER + 1, 3);

        assertThat(cluster.diagnosis().steps()).extracting(Advice::action).containsExactly(Action.START_HOSTS);
    }

    @Test
    void anInterruptedRecoveryExcludesMembersOnceItHasReplacedData() {
        assertThat(during(RecoveryPhase.PREPARING)).contains(Action.START_HOSTS);
        assertThat(during(RecoveryPhase.STARTING)).doesNotContain(Action.START_HOSTS);
    }

    @Test
    void keepsTheRecoveredSideIfOnlyTheOldOneAnswers() {
        Assessment found = new BrokenCluster()
                .foreign()
                .serving()
                .serving()
                .recoveredAs(CLUSTER + 1, CLUSTER, 2, 3)
                .assessment();

        assertThat(found.condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(found.diagnosis().advice())
                .extracting(Advice::action)
                .containsExactly(Action.FENCE, Action.DIAGNOSE_RECOVERED);
        assertThat(found.evidence().members().stream().map(new ClusterSides(found.evidence())::conditionOf))
                .containsExactly(MemberCondition.STOPPED, MemberCondition.FOREIGN, MemberCondition.FOREIGN);
    }

    @Test
    void fencingWaitsNeitherForAnUpdateOfTheCopyNorForAnObstacle() {
        ClusterEvidence evidence = new BrokenCluster()
                .servingAhead(Duration.ofHours(1))
                .withExcluded(false)
                .evidence()
                .with(new EvidenceSubject(
                        "prod", " prod", EvidenceSubject.Known.HOSTS, Optional.of(UnknownCluster.outdated("prod"))));

        assertThat(DiagnosisRules.assess(evidence).diagnosis().next()).startsWith("recover fence prod, ");
    }

    @Test
    void doesNotReportTheDisabledUnitOfAFencedMemberAsAFault() {
        var cluster = new BrokenCluster().off().ended("", "the unit").recoveredAs(CLUSTER + 1, CLUSTER, 2);

        assertThat(cluster.diagnosis().reasons())
                .noneMatch(reason -> reason.contains("the unit"))
                .anyMatch(reason -> reason.contains("do not start it"));
    }

    @Test
    void aRaisedRevisionShowsARecoveryWhoseRecordIsOutOfReach() {
        var cluster = new BrokenCluster()
                .serving()
                .withExcluded(true)
                .answering(CLUSTER, "etcd1", 1_000_000_100)
                .recorded(new ClusterHistory(Instant.MIN, Set.of(), Set.of(), Optional.empty()));

        assertThat(cluster.diagnosis().advice())
                .extracting(Advice::action)
                .contains(Action.KEEP_EXCLUDED)
                .doesNotContain(Action.START_HOSTS);
    }

    private static List<Action> during(RecoveryPhase phase) {
        var recovery = new UnfinishedRecovery(
                "recover force-new-cluster --without etcd2 --without etcd3",
                Duration.ZERO,
                phase,
                List.of(),
                Optional.empty(),
                true,
                Optional.empty(),
                Set.of("etcd2", "etcd3"));
        return new BrokenCluster()
                .stopped(2, 9).off().off().during(recovery).diagnosis().advice().stream()
                        .map(Advice::action)
                        .toList();
    }
}
