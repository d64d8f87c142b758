package dev.quorate.diagnosis.detect;

import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndedCluster;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.finding.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Detectors for what this machine has on record: earlier findings, and repairs that are unfinished. */
final class RecordDetectors {
    private RecordDetectors() {}

    /** The most severe of the earlier findings that the evidence neither confirms nor refutes. */
    static Optional<Problem> foundEarlier(ClusterEvidence evidence) {
        // A member that is down must be repaired before the finding can be checked again.
        boolean repairFirst = evidence.examined()
                && !evidence.members(condition -> condition != MemberCondition.SERVES)
                        .isEmpty();
        return new EvidenceObservations(evidence)
                .unsettled().stream()
                        .max(Comparator.comparing(SeenDiagnosis::severity)
                                .thenComparing(seen -> seen.condition() == ClusterCondition.CORRUPT))
                        .map(seen -> {
                            String age = DurationText.rough(Duration.between(
                                    seen.checked(), evidence.records().now()));
                            Cause cause = Cause.fact(
                                    Cause.Kind.FOUND_EARLIER,
                                    "this was found %s ago, and has not been checked since".formatted(age));

                            return Problem.of(
                                            List.of(cause),
                                            repairs -> repairs.next()
                                                    .followedBy(repairFirst ? List.of() : repairs.checkAgain()))
                                    .named(seen.condition())
                                    .rated(seen.severity());
                        });
    }

    static Optional<Problem> ended(ClusterEvidence evidence) {
        return evidence.subject().ended().map(end -> {
            List<Cause> causes = EndedCluster.running(evidence).stream()
                    .map(member ->
                            Cause.fact(Cause.Kind.ACTIVITY, member, "etcd is running, and may be serving clients"))
                    .toList();
            return Problem.of(ClusterCondition.REMOVED, causes, Repair.of(Action.UPDATE_COPY, List.of(), end.update()))
                    .named(end.replaced() ? ClusterCondition.NEW_CLUSTER : ClusterCondition.REMOVED);
        });
    }

    /** Without the hosts, it is only known that a recovery is on record. */
    static Optional<Problem> recoveryRecorded(ClusterEvidence evidence) {
        if (!evidence.records().recoveryOpen()) {
            return Optional.empty();
        }
        List<Cause> causes = List.of(Cause.fact(Cause.Kind.RECOVERY_OPEN, "a recovery of this cluster is unfinished"));
        return Optional.of(
                Problem.of(causes, Repair.of(Action.DIAGNOSE, List.of())).rated(Severity.WARNING));
    }

    /** After the removal the cluster looks healthy, although it has one member less than it should. */
    static Optional<Problem> replacementOpen(ClusterEvidence evidence) {
        List<String> names = evidence.records().replacements().stream()
                .map(Replacement::name)
                .toList();
        if (names.isEmpty() || !evidence.quorum()) {
            return Optional.empty();
        }
        List<Cause> causes = names.stream()
                .map(name -> Cause.fact(
                        Cause.Kind.REPLACEMENT_OPEN,
                        name,
                        "its replacement was started on this machine and is unfinished"))
                .toList();
        Repair resume = Repair.of(repairs -> names.stream()
                .map(name -> repairs.step(Action.CONTINUE_REPLACEMENT, List.of(name)))
                .toList());
        return Optional.of(Problem.of(causes, resume.preferred()).rated(Severity.WARNING));
    }
}
