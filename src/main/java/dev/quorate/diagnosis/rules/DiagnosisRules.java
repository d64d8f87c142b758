package dev.quorate.diagnosis.rules;

import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.detect.CheckTable;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.vet.DryRunCheck;
import dev.quorate.diagnosis.vet.Vetting;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ProbeResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a diagnosis: detects the problems, plans their repair, and vets that plan. */
public final class DiagnosisRules {

    private DiagnosisRules() {}

    public static Assessment assess(ClusterEvidence evidence) {
        Problems problems = Problems.of(evidence);
        var planner = Planner.of(problems, evidence);
        Vetting.Result vetted = new Vetting(planner).of(planner.options());

        var diagnosis = new Diagnosis(
                problems.condition(),
                problems.severity(),
                Stream.concat(vetted.causes().stream(), problems.causes(evidence).stream())
                        .distinct()
                        .toList(),
                vetted.options(),
                Stream.concat(
                                new EvidenceObservations(evidence).unchecked().stream(),
                                DryRunCheck.unchecked(evidence).stream())
                        .toList(),
                problems.all().stream()
                        .flatMap(problem -> problem.condition().stream())
                        .distinct()
                        .toList());
        return new Assessment(
                evidence, diagnosis, findings(problems), CheckTable.outcomes(evidence), problems.mainCauses());
    }

    /** The main condition has the severity of the worst problem, unless another condition accounts for that. */
    private static List<Diagnosis> findings(Problems problems) {
        List<Problem> own = problems.all().stream()
                .filter(problem -> !problems.blockers().contains(problem))
                .toList();
        Severity worst = own.stream()
                .map(Problem::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.NOTE);
        boolean explained =
                own.stream().anyMatch(problem -> problem.condition().isPresent() && problem.severity() == worst);
        Map<ClusterCondition, Diagnosis> findings = new LinkedHashMap<>();
        for (Problem problem : own) {
            problem.condition()
                    .ifPresent(condition -> findings.putIfAbsent(
                            condition,
                            new Diagnosis(
                                    condition,
                                    condition == problems.condition() && !explained ? worst : problem.severity(),
                                    problem.causes(),
                                    RepairOptions.NONE,
                                    List.of(),
                                    List.of(condition))));
        }
        return List.copyOf(findings.values());
    }

    /** The diagnosis of {@code result} alone, without any record. */
    public static Diagnosis diagnose(ProbeResult result) {
        return assess(ClusterEvidence.ofEndpoints(
                        result, "", ServingEvidence.NONE, Optional.empty(), LocalRecords.NONE))
                .diagnosis();
    }
}
