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
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A row of the {@link CheckTable}. Users keep IDs in alert rules and scripts, so an ID never changes.
 *
 * @param inputs the readings without which the check cannot tell that all is well
 */
record RoutineCheck(String id, String topic, Weight weight, Check<ExaminedCluster> check, List<CheckInput> inputs) {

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

    boolean isCovered(ClusterEvidence evidence) {
        boolean readable = evidence.depth().level() != Depth.Level.ENDPOINTS || inputs.isEmpty();
        return readable && (weight != Weight.SHOWN || evidence.depth().routine());
    }

    /** @param sound whether all invariants hold */
    boolean counts(ClusterEvidence evidence, boolean sound) {
        boolean lasts = weight == Weight.LASTS && evidence.allExpired().isEmpty();
        return weight != Weight.SHOWN && isCovered(evidence) && (sound || lasts);
    }

    List<Finding> findings(ClusterEvidence evidence) {
        var findings = new Findings();
        check.check(new ExaminedCluster(evidence), findings);
        return findings.worstFirst();
    }

    CheckOutcome outcome(ClusterEvidence evidence) {
        List<CheckGap> gaps = inputs.stream()
                .flatMap(input -> input.gaps(new ExaminedCluster(evidence)).stream())
                .distinct()
                .toList();
        return new CheckOutcome(id, topic, findings(evidence), gaps);
    }

    Optional<Problem> blocker(ClusterEvidence evidence) {
        List<Finding> blockers = findings(evidence).stream()
                .filter(found -> found.severity() == Severity.BLOCKER)
                .toList();
        return Problem.ifAny(
                ClusterCondition.AT_RISK,
                blockers.stream()
                        .map(found -> Cause.of(Cause.Kind.BLOCKER, found, found.message()))
                        .toList(),
                Repair.of(
                        Action.FIX_BLOCKERS,
                        List.of(),
                        blockers.stream().map(Finding::remedy).distinct().collect(Collectors.joining("; ")),
                        id));
    }

    /** One warning stands for all of a check, because they have the same remedy. Without a quorum, a blocker is only a warning. */
    Optional<Cause> warning(ClusterEvidence evidence) {
        return findings(evidence).stream()
                .findFirst()
                .filter(worst -> worst.severity() == Severity.BLOCKER ? !evidence.quorum() : weight == Weight.NOTICED)
                .map(worst -> Cause.of(Cause.Kind.WARNING, worst, worst.text()));
    }
}
