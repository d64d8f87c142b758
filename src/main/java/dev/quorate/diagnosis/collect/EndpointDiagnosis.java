package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.PeerNetwork;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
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
        return assess(evidence(result, quotas, records.clock().instant().minus(SINCE_ASKED)))
                .diagnosis();
    }

    /** @param asked when the check began that has found {@code state} */
    public Diagnosis of(ClusterState state, Readings readings, Instant asked) {
        forgetBeforeStarts(state, readings.members());
        return assess(evidence(state, readings.quotas(), asked).with(Depth.ENDPOINTS, readings))
                .diagnosis();
    }

    /** Ends the remembered findings that are older than the processes of all members. */
    private void forgetBeforeStarts(ClusterState state, List<MemberReadings> members) {
        Instant now = records.clock().instant();
        List<Duration> uptimes =
                members.stream().flatMap(member -> member.uptime(now).stream()).toList();
        if (uptimes.size() == state.members().size()) {
            records.cluster(state)
                    .ifPresent(directory -> SeenDiagnosis.endBefore(
                            directory,
                            state,
                            now.minus(Collections.max(uptimes)).minusSeconds(1),
                            now));
        }
    }

    /** For the evidence of all that the members say. It gets the records that {@code status} reads. */
    Assessment of(ClusterEvidence collected) {
        return assess(collected
                .with(subject())
                .with(SiteEvidence.withoutHosts(PeerNetwork.NONE))
                .with(local(collected.state())));
    }

    private Assessment assess(ClusterEvidence evidence) {
        Assessment found = DiagnosisRules.assess(evidence);
        evidence.state()
                .flatMap(records::cluster)
                .ifPresent(clusterDirectory ->
                        new RememberedFindings(found, clusterDirectory).rememberRevision(RECORD_INTERVAL));
        return found;
    }

    private ClusterEvidence evidence(ProbeResult result, Map<Endpoint, Long> quotas, Instant asked) {
        Optional<ClusterState> state = result instanceof ClusterState answer ? Optional.of(answer) : Optional.empty();
        Optional<RevisionRecord> highest = state.flatMap(seen -> records.highestRevision(seen, asked));
        return ClusterEvidence.ofEndpoints(
                        result, "", ServingEvidence.of(MemberHashes.NONE, quotas), highest, local(state))
                .with(subject());
    }

    private EvidenceSubject subject() {
        return new EvidenceSubject(
                "",
                ConnectionFlags.of(records.sessions()),
                EvidenceSubject.Known.ENDPOINTS,
                Optional.empty(),
                ConnectionFlags.ofLine(records.sessions()),
                Optional.empty());
    }

    private LocalRecords local(Optional<ClusterState> state) {
        Instant now = records.clock().instant();
        List<SeenDiagnosis> remembered = state.flatMap(
                        seen -> records.cluster(seen).map(directory -> SeenDiagnosis.of(directory, seen, now)))
                .orElse(List.of());
        List<UnfinishedOperation> unfinished = records.unfinished();
        boolean recoveryOpen = unfinished.stream()
                .anyMatch(each -> each.kind() == UnfinishedOperation.Kind.RECOVERY
                        && each.progress().state() != UnfinishedOperation.State.RUNNING);
        return new LocalRecords(
                        now,
                        remembered,
                        List.of(),
                        state.flatMap(records::retired).isPresent(),
                        recoveryOpen)
                .with(unfinished);
    }
}
