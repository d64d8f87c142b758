package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndedCluster;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.finding.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
                            ProblemKind kind = seen.condition() == ClusterCondition.CORRUPT
                                    ? ProblemKind.FOUND_CORRUPT_EARLIER
                                    : ProblemKind.FOUND_EARLIER;
                            return Problem.of(
                                            kind,
                                            List.of(cause),
                                            repairFirst ? Repair.NONE : Repair.of(Repairs::checkAgain))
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
            return Problem.of(ProblemKind.ENDED, causes, Repair.of(Action.UPDATE_COPY, List.of(), end.update()))
                    .named(end.replaced() ? ClusterCondition.NEW_CLUSTER : ClusterCondition.REMOVED);
        });
    }

    /** Without the hosts, it is only known that a recovery is on record. */
    static Optional<Problem> recoveryRecorded(ClusterEvidence evidence) {
        if (!evidence.records().recoveryOpen()) {
            return Optional.empty();
        }
        List<Cause> causes = List.of(Cause.fact(Cause.Kind.RECOVERY_OPEN, "a recovery of this cluster is unfinished"));
        return Optional.of(Problem.of(ProblemKind.RECOVERY_RECORDED, causes, Repair.of(Action.DIAGNOSE, List.of()))
                .rated(Severity.WARNING));
    }

    /** An unfinished change is no fault, and only the operator knows whether to continue it or to abandon it. So it has no repair. */
    static Optional<Problem> operationUnfinished(ClusterEvidence evidence) {
        if (!evidence.examined()) {
            return Optional.empty();
        }
        List<Cause> causes = evidence.records().unfinishedChanges().stream()
                .map(operation -> Cause.fact(Cause.Kind.OPERATION_UNFINISHED, operation.text()))
                .toList();
        return Problem.ifAny(ProblemKind.OPERATION_UNFINISHED, causes, Repair.NONE);
    }

    /** After the removal the cluster looks healthy, although it has one member less than it should. */
    static Stream<Problem> replacementOpen(ClusterEvidence evidence) {
        List<String> names = evidence.records().replacements().stream()
                .map(Replacement::name)
                .toList();
        if (names.isEmpty() || !evidence.quorum()) {
            return Stream.empty();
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
        return Stream.of(ProblemKind.REPLACEMENT_TO_CONTINUE, ProblemKind.REPLACEMENT_TO_FINISH)
                .map(kind -> Problem.of(kind, causes, resume).rated(Severity.WARNING));
    }

    /** The operator has named a snapshot to restore by hand. The plan adds the procedure. */
    static Optional<Problem> snapshotGiven(ClusterEvidence evidence) {
        if (!evidence.needsManualRepairs()) {
            return Optional.empty();
        }
        return evidence.records().snapshot().map(source -> {
            VerifiedSnapshot snapshot = source.snapshot();
            List<String> names = RestorableSnapshot.voters(source.members()).stream()
                    .map(Member::name)
                    .toList();
            String text = "%s was verified: revision %d, saved %s, %s"
                    .formatted(
                            snapshot.file(),
                            snapshot.revision(),
                            AdviceText.time(snapshot.saved()),
                            names.isEmpty() ? "no usable member list" : "members " + String.join(", ", names));
            return Problem.of(ProblemKind.SNAPSHOT_GIVEN, List.of(Cause.fact(Cause.Kind.SNAPSHOT, text)), Repair.NONE);
        });
    }
}
