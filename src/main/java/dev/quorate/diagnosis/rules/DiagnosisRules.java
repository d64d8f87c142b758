package dev.quorate.diagnosis.rules;

import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.check.DoctorChecks;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.detect.Detectors;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.vet.DryRunCheck;
import dev.quorate.diagnosis.vet.Vetting;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ProbeResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a diagnosis: detects the problems, plans their repair, and vets that plan. */
public final class DiagnosisRules {

    private DiagnosisRules() {}

    public static Assessment assess(ClusterEvidence evidence) {
        Assessment found = of(new Problems(Detectors.run(evidence, List.of())), evidence);
        if (evidence.depth().level() != Depth.Level.REPAIR || !found.diagnosis().healthy()) {
            return found;
        }
        if (evidence.readings().members().isEmpty()) {
            return evidence.subject().unknown().isEmpty()
                    ? found
                    : found.observing(
                            Stream.of(Observation.Subject.READ, Observation.Subject.WATCH, Observation.Subject.BLOCKERS)
                                    .map(subject -> Observation.skipped(
                                            subject, "", "Quorate has no client connection to the cluster"))
                                    .toList());
        }
        if (evidence.readings().members().stream()
                .anyMatch(each -> each.state().votes() && each.memberList().isEmpty())) {
            return of(new Problems(Detectors.runUnverified(evidence)), evidence)
                    .observing(List.of(Observation.unknown(
                            Observation.Subject.BLOCKERS, "", "not all members reported their member list")));
        }
        List<Finding> blockers = DoctorChecks.urgent(new ExaminedCluster(evidence));
        return of(new Problems(Detectors.run(evidence, blockers)), evidence)
                .observing(List.of(Observation.of(
                        Observation.Subject.BLOCKERS,
                        "",
                        blockers.stream().noneMatch(each -> each.severity() == Severity.BLOCKER))));
    }

    static Assessment of(Problems problems, ClusterEvidence evidence) {
        var planner = Planner.of(problems, evidence);
        Vetting.Result vetted = new Vetting(planner).of(planner.options());

        Map<ClusterCondition, Diagnosis> findings = new LinkedHashMap<>();
        for (Problem problem : problems.reported()) {
            problem.condition()
                    .ifPresent(condition -> findings.putIfAbsent(
                            condition,
                            new Diagnosis(
                                    condition,
                                    problem.severity(),
                                    problem.causes(),
                                    RepairOptions.NONE,
                                    List.of(),
                                    List.of(condition))));
        }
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
                List.copyOf(findings.keySet()));
        return new Assessment(evidence, diagnosis, List.copyOf(findings.values()), List.of());
    }

    /** The diagnosis of {@code result} alone, without any record. */
    public static Diagnosis diagnose(ProbeResult result) {
        return assess(ClusterEvidence.ofEndpoints(
                        result, "", ServingEvidence.NONE, Optional.empty(), LocalRecords.NONE))
                .diagnosis();
    }
}
