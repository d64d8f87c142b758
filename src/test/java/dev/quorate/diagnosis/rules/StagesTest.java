package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.detect.Detectors;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.ProblemKind;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the three stages promise each other, on clusters with several faults at once. */
class StagesTest {

    private static final List<ClusterEvidence> CLUSTERS = IntStream.range(0, 500)
            .mapToObj(seed -> RandomClusters.of(seed).evidence())
            .toList();

    @Test
    void theOrderOfTheDetectorsMeansNothing() {
        var random = new Random(1);
        for (ClusterEvidence evidence : CLUSTERS) {
            List<Problem> found = new ArrayList<>(Detectors.run(evidence).problems());
            Collections.shuffle(found, random);

            assertThat(DiagnosisRules.of(
                            new Problems(found),
                            evidence,
                            Detectors.run(evidence).outcomes()))
                    .isEqualTo(DiagnosisRules.assess(evidence));
        }
    }

    @Test
    void thePlanKeepsEveryStepOfEveryRepairThatIsDue() {
        for (ClusterEvidence evidence : CLUSTERS) {
            var problems = new Problems(Detectors.run(evidence).problems());
            var planner = Planner.of(problems, evidence);
            List<Advice> planned = planner.options().steps();

            for (Problem problem : problems.due()) {
                assertThat(problem.repair().plan(planner.repairs()).steps())
                        .as("%s", problem.kind())
                        .allMatch(step -> planned.stream().anyMatch(step::repeats));
            }
        }
    }

    @Test
    void aClusterIsHealthyOnlyIfItWasFoundAvailable() {
        List<ClusterEvidence> healthy = CLUSTERS.stream()
                .filter(evidence -> DiagnosisRules.assess(evidence).diagnosis().healthy())
                .toList();

        assertThat(healthy)
                .isNotEmpty()
                .allSatisfy(evidence -> assertThat(Detectors.run(evidence).problems())
                        .map(Problem::kind)
                        .contains(ProblemKind.AVAILABLE));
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
}
