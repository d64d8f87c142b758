package dev.quorate.change.journal;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Diagnosis;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.QuotaUse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The diagnosis that needs no SSH: from what the endpoints say and what this machine has on record. For {@code status} and the prompt. */
public record EndpointDiagnosis(RecordWarnings records) {

    /** Longer than any check of a cluster takes. */
    private static final Duration SINCE_ASKED = Duration.ofSeconds(30);

    /** @param quotas the maximum size of the database at each endpoint, as far as known */
    public Diagnosis of(ProbeResult result, Map<Endpoint, Long> quotas) {
        return of(result, quotas, records.clock().instant().minus(SINCE_ASKED));
    }

    /** @param asked when the check began that has found {@code result} */
    public Diagnosis of(ProbeResult result, Map<Endpoint, Long> quotas, Instant asked) {
        String flags = ConnectionFlags.of(records.sessions());
        Diagnosis found = Diagnosis.of(result, flags);
        if (result instanceof ClusterState state && records.retired(state).isPresent()) {
            found = Diagnosis.of(ClusterCondition.SPLIT, flags);
        }
        if (result instanceof ClusterState state && found.condition() != ClusterCondition.SPLIT) {
            found = QuotaUse.addTo(
                    withSeen(withFallenRevision(found, state, flags, asked), state, flags), state, quotas, flags);
        }
        Optional<String> unfinished = records.unfinishedRecovery();
        return unfinished.isPresent()
                ? found.withRisk(Severity.WARNING, unfinished.get(), Diagnosis.closerCheck(flags))
                : found;
    }

    private Diagnosis withFallenRevision(Diagnosis found, ClusterState state, String flags, Instant asked) {
        return state.leader()
                .flatMap(MemberState::status)
                .flatMap(leader -> records.fallenRevision(leader.header(), asked))
                .map(reason -> found.refinedTo(
                        ClusterCondition.OLDER_DATA, List.of(reason), List.of(Diagnosis.closerCheck(flags))))
                .orElse(found);
    }

    private Diagnosis withSeen(Diagnosis found, ClusterState state, String flags) {
        Instant now = records.clock().instant();
        return records.cluster()
                .flatMap(home -> SeenDiagnosis.of(home, state, now))
                .map(seen -> seen.addTo(found, flags, now))
                .orElse(found);
    }
}
