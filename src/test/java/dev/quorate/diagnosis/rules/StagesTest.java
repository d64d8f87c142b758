package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the three stages promise each other, on clusters with several faults at once. */
class StagesTest {

    private static final List<ClusterEvidence> CLUSTERS = IntStream.range(0, 500)
            .mapToObj(seed -> RandomClusters.of(seed).evidence())
            .toList();

    @Test
    void anExplanationChangesNeitherTheVerdictNorAStep() {
        for (ClusterEvidence evidence : CLUSTERS) {
            var all = Problems.of(evidence);
            var bare =
                    new Problems(all.faults(), all.obstacles(), all.later(), all.blockers(), all.offers(), List.of());

            assertThat(bare.condition()).isEqualTo(all.condition());
            assertThat(Planner.of(bare, evidence).options())
                    .isEqualTo(Planner.of(all, evidence).options());
        }
    }

    @Test
    void thePlanKeepsEveryStepOfEveryObstacle() {
        for (ClusterEvidence evidence : CLUSTERS) {
            var planner = Planner.of(Problems.of(evidence), evidence);
            List<Advice> planned = planner.options().steps();

            for (Problem problem : planner.problems().obstacles()) {
                assertThat(problem.repair().plan(planner.repairs()).steps())
                        .as("%s", problem.causes())
                        .allMatch(step -> planned.stream().anyMatch(step::repeats));
            }
        }
    }

    @Test
    void aClusterIsHealthyOnlyIfEveryMemberServes() {
        assertThat(CLUSTERS)
                .filteredOn(
                        evidence -> DiagnosisRules.assess(evidence).diagnosis().healthy())
                .isNotEmpty()
                .allMatch(evidence -> evidence.quorum() && evidence.allServe());
    }

    @Test
    void aLoneMemberWithAnotherClusterIdDoesNotKeepAStoppedMajorityFromStarting() {
        var alone = new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty());

        Diagnosis diagnosis = new BrokenCluster()
                .foreign()
                .in(alone)
                .stopped(2, 9)
                .stopped(2, 9)
                .diagnosis();

        assertThat(diagnosis.steps()).map(Advice::action).containsExactly(Action.START_MEMBERS, Action.REBUILD_MEMBER);
    }

    @Test
    void theLastMemberOfALargerClusterIsNotRebuiltFromALoneMemberUnlessTheOperatorSaysSo() {
        Diagnosis found = new BrokenCluster().serving().ofLargerCluster().diagnosis();

        assertThat(found.advice())
                .allMatch(Advice::conditional)
                .map(Advice::command)
                .containsExactly(
                        "recover force-new-cluster prod --from etcd2", "recover member etcd2 prod --discard-writes");
    }

    @Test
    void aMajorityWithOtherDataIsNotRebuiltFromALoneMemberUnlessTheOperatorSaysSo() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .ofLargerCluster()
                .ofLargerCluster()
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(found.advice())
                .allMatch(Advice::conditional)
                .map(Advice::action)
                .startsWith(Action.FORCE_FROM_MEMBER);
    }
}
