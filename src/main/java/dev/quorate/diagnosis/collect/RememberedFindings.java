package dev.quorate.diagnosis.collect;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.records.MissingDisks;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Outage;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records what {@code status} and the prompt cannot find out by themselves. */
public record RememberedFindings(Assessment assessment, ClusterDirectory clusterDirectory) {

    /** Records the findings that the endpoints do not show. An earlier finding stays if it could not be checked again. */
    public void remember(Instant now) {
        if (assessment.evidence().state().isEmpty()) {
            return;
        }
        ClusterState state = assessment.evidence().state().get();
        rememberRevision(Duration.ZERO);
        Map<ClusterCondition, SeenDiagnosis> kept = new LinkedHashMap<>();
        new EvidenceObservations(assessment.evidence()).unsettled().forEach(seen -> kept.put(seen.condition(), seen));
        hidden(DiagnosisRules.diagnose(state))
                .forEach((condition, severity) ->
                        kept.putIfAbsent(condition, SeenDiagnosis.found(state, condition, severity, now)));
        SeenDiagnosis.replace(clusterDirectory, List.copyOf(kept.values()));
    }

    /**
     * Records the leader's revision, so that a later loss is noticed, or else the loss itself. A split says nothing about either.
     *
     * @param interval the least time since the last record
     */
    public void rememberRevision(Duration interval) {
        var seen = new SeenRevision(clusterDirectory);
        if (assessment.diagnosis().conditions().contains(ClusterCondition.SPLIT)) {
            return;
        }
        Optional<RevisionRecord> earlier = assessment.evidence().past().highest();
        if (assessment.diagnosis().conditions().contains(ClusterCondition.DISK_MISSING)) {
            earlier.filter(record -> record.broken() != RevisionRecord.Break.NONE
                            || assessment.evidence().fallenFrom().isPresent())
                    .ifPresent(record -> seen.mark(record, RevisionRecord.Break.HIDDEN, missingDisks()));
            return;
        }
        if (assessment.evidence().hasDisksAgain()) {
            // Either the data is back too, or it is lost after all.
            earlier.filter(record -> record.broken() == RevisionRecord.Break.HIDDEN)
                    .ifPresent(record -> seen.mark(record, RevisionRecord.Break.NONE, MissingDisks.NONE));
        }
        if (assessment.diagnosis().conditions().contains(ClusterCondition.OLDER_DATA)) {
            assessment.evidence().fallenFrom().ifPresent(seen::markFallen);
            return;
        }
        Instant due = assessment.evidence().records().now().minus(interval);
        assessment
                .evidence()
                .state()
                .filter(state -> interval.isZero()
                        || seen.of(state.clusterId())
                                .filter(last -> last.time().isAfter(due))
                                .isEmpty())
                .ifPresent(seen::raiseTo);
    }

    /** Those on record stay, because {@code status} only remembers that a disk is missing, and does not see which. */
    private MissingDisks missingDisks() {
        ClusterEvidence evidence = assessment.evidence();
        return MissingDisks.of(clusterDirectory)
                .and(evidence.members().stream()
                        .flatMap(member -> evidence.runProblems(member).stream()
                                .filter(fact -> fact.is(HostFact.Kind.MISSING_DISK))
                                .map(fact -> new MissingDisks.Mount(
                                        member.name(), Path.of(fact.details().getFirst()))))
                        .toList());
    }

    /** @param shown what the endpoints alone show */
    private Map<ClusterCondition, Severity> hidden(Diagnosis shown) {
        Map<ClusterCondition, Severity> hidden = new LinkedHashMap<>();
        assessment.findings().stream()
                .filter(finding -> finding.condition() == assessment.condition()
                        && finding.severity().compareTo(shown.severity()) > 0)
                .forEach(finding -> hidden.put(finding.condition(), finding.severity()));
        // In a split, the other findings mix the members of two clusters.
        if (assessment.diagnosis().condition() != ClusterCondition.SPLIT) {
            assessment.findings().stream()
                    .filter(finding -> !shown.conditions().contains(finding.condition()) || isDifferingData(finding))
                    .forEach(finding -> hidden.putIfAbsent(finding.condition(), finding.severity()));
        }
        // The prompt shows by itself whether there is a quorum.
        hidden.keySet()
                .removeIf(condition -> condition.rememberedUntil().isEmpty()
                        || (!assessment.evidence().quorum() && condition.outage() == Outage.NO_QUORUM));
        return hidden;
    }

    /** The data still differs after somebody has disarmed the alarm. */
    private static boolean isDifferingData(Diagnosis finding) {
        return finding.causes().stream().anyMatch(cause -> cause.kind() == Cause.Kind.DATA_DIFFERS);
    }
}
