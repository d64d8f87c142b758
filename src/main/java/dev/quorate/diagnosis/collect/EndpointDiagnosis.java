package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.PastData;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The diagnosis that needs no SSH: from what the endpoints say and what this machine has on record. For {@code status} and the prompt. */
public record EndpointDiagnosis(RecordWarnings records) {
    /** Longer than any check of a cluster takes. */
    private static final Duration SINCE_ASKED = Duration.ofSeconds(30);

    /** The prompt checks the cluster every few seconds, and need not write a file each time. */
    private static final Duration RECORD_INTERVAL = Duration.ofSeconds(10);

    /** @param quotas the maximum size of the database at each endpoint, as far as known */
    public Diagnosis of(ProbeResult result, Map<Endpoint, Long> quotas) {
        return of(result, quotas, records.clock().instant().minus(SINCE_ASKED), Readings.Backups.NONE);
    }

    /** @param asked when the check began that has found {@code result} */
    public Diagnosis of(ProbeResult result, Map<Endpoint, Long> quotas, Instant asked, Readings.Backups backups) {
        return assess(evidence(result, ServingEvidence.of(MemberHashes.NONE, quotas), asked)
                        .with(Depth.ENDPOINTS, Readings.of(backups)))
                .diagnosis();
    }

    /** Ends the remembered findings that are older than the processes of all members. */
    public void noteStarts(ClusterState state, Map<Endpoint, Duration> uptimes) {
        if (uptimes.size() == state.members().size()) {
            Instant now = records.clock().instant();
            records.cluster()
                    .ifPresent(directory -> SeenDiagnosis.endBefore(
                            directory,
                            state,
                            now.minus(Collections.max(uptimes.values())).minusSeconds(1),
                            now));
        }
    }

    /** For the evidence of all that the members say. It gets the records that {@code status} reads. */
    Assessment of(ClusterEvidence collected, Instant asked) {
        ClusterEvidence recorded = evidence(
                collected.state().map(ProbeResult.class::cast).orElse(new ProbeResult.Nothing(List.of())),
                ServingEvidence.NONE,
                asked);
        return assess(new ClusterEvidence(
                recorded.subject(),
                collected.client(),
                collected.members(),
                recorded.site(),
                new PastData(collected.past().seen(), recorded.past().highest(), Optional.empty()),
                recorded.records(),
                collected.depth(),
                collected.settings(),
                collected.readings()));
    }

    private Assessment assess(ClusterEvidence evidence) {
        Assessment found = DiagnosisRules.assess(evidence);
        records.cluster()
                .ifPresent(clusterDirectory ->
                        new RememberedFindings(found, clusterDirectory).rememberRevision(RECORD_INTERVAL));
        return found;
    }

    private ClusterEvidence evidence(ProbeResult result, ServingEvidence serving, Instant asked) {
        Optional<ClusterState> state = result instanceof ClusterState answer ? Optional.of(answer) : Optional.empty();
        Instant now = records.clock().instant();
        var local = new LocalRecords(
                now,
                state.flatMap(seen -> records.cluster()
                                .map(clusterDirectory -> SeenDiagnosis.of(clusterDirectory, seen, now)))
                        .orElse(List.of()),
                List.of(),
                state.flatMap(records::retired).isPresent(),
                records.unfinishedRecovery().isPresent());
        Optional<RevisionRecord> highest = state.flatMap(ClusterState::leader)
                .flatMap(MemberState::status)
                .flatMap(leader -> records.highestRevision(leader.header(), asked));
        ClusterEvidence evidence =
                ClusterEvidence.ofEndpoints(result, ConnectionFlags.of(records.sessions()), serving, highest, local);
        return evidence.with(evidence.subject().with(ConnectionFlags.ofLine(records.sessions())));
    }
}
