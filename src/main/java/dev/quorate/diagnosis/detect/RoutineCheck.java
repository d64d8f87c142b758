package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckInput;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A row of {@link Detectors} that has an ID of its own. Users keep IDs in alert rules and scripts, so an ID never changes.
 *
 * @param inputs the readings without which the check cannot tell that all is well
 */
record RoutineCheck(String id, String topic, Weight weight, Check<ExaminedCluster> check, List<CheckInput> inputs)
        implements Detectors.Row {

    /** What the findings of a check mean for the verdict. */
    enum Weight {
        /** Nothing: they can wait, or a detector judges the same facts and has the repair. */
        SHOWN,
        /** Its blockers count unless there is a fault, which they may only follow from. */
        BLOCKS,
        /** Its warnings are reported then too, because clients may notice them. */
        NOTICED,
        /** Its blockers count whatever else is wrong, because no repair of the cluster ends them. */
        LASTS
    }

    @Override
    public Detectors.Result apply(ClusterEvidence evidence) {
        boolean readable = evidence.depth().level() != Depth.Level.ENDPOINTS || inputs.isEmpty();
        if (!readable || (weight == Weight.SHOWN && !evidence.depth().routine())) {
            return new Detectors.Result(List.of(), List.of());
        }
        var cluster = new ExaminedCluster(evidence);
        var findings = new Findings();
        check.check(cluster, findings);
        List<CheckGap> gaps = inputs.stream()
                .flatMap(input -> input.gaps(cluster).stream())
                .distinct()
                .toList();
        return new Detectors.Result(
                problems(findings.worstFirst(), evidence.quorum()),
                List.of(new CheckOutcome(id, topic, findings.worstFirst(), gaps)));
    }

    /** One warning stands for all of a check, because they have the same remedy. */
    private List<Problem> problems(List<Finding> findings, boolean quorum) {
        List<Finding> blockers = findings.stream()
                .filter(found -> found.severity() == Severity.BLOCKER)
                .toList();
        if (weight == Weight.SHOWN || findings.isEmpty() || (blockers.isEmpty() && weight != Weight.NOTICED)) {
            return List.of();
        }
        if (blockers.isEmpty() || !quorum) {
            Finding first = findings.getFirst();
            return List.of(Problem.of(
                    weight == Weight.LASTS ? ProblemKind.WARNINGS : ProblemKind.NOTICEABLE,
                    List.of(Cause.of(Cause.Kind.WARNING, first, first.text())),
                    Repair.NONE));
        }
        return List.of(Problem.of(
                weight == Weight.LASTS ? ProblemKind.LASTING_BLOCKERS : ProblemKind.BLOCKERS,
                blockers.stream()
                        .map(found -> Cause.of(Cause.Kind.BLOCKER, found, found.message()))
                        .toList(),
                Repair.of(
                        Action.FIX_BLOCKERS,
                        List.of(),
                        blockers.stream().map(Finding::remedy).distinct().collect(Collectors.joining("; ")),
                        id)));
    }
}
