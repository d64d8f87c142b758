package dev.quorate.feature.rescue.recover;

import dev.quorate.change.journal.SeenDiagnosis;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.health.ClusterState;
import java.time.Instant;
import java.util.Optional;

/** Makes the assessment that {@code recover} and {@code doctor} show, and records it for {@code status} and the prompt. */
record Assessments(EvidenceCollector collector, AuditFile log, Auditor auditor) {

    /** Enough for the entries of several large plans. */
    private static final int LOG_BYTES = 1 << 20;

    Assessment of(AssessedCluster cluster) throws InterruptedException {
        return of(cluster, true);
    }

    /** For routine checks, of which only a fault belongs in the audit log. */
    Assessment asRoutine(AssessedCluster cluster) throws InterruptedException {
        return of(cluster, false);
    }

    private Assessment of(AssessedCluster cluster, boolean alwaysLogged) throws InterruptedException {
        Instant start = auditor.clock().instant();
        Assessment found = collector.assess(cluster);
        if (!found.diagnosis().healthy()) {
            found = new SecondAttempt(log.last(LOG_BYTES), auditor.clock().instant()).after(found);
        }
        if (cluster.known().isPresent()) {
            found = new CustodyAdvice(found, cluster.known().get().spec()).assess();
        }
        if (alwaysLogged || !found.diagnosis().healthy()) {
            auditor.recordIfPossible(start, found.evidence().cluster(), found.event(), 0);
        }
        Optional<ClusterState> state = found.evidence().state();
        if (cluster.known().isPresent() && cluster.unknown().isEmpty() && state.isPresent()) {
            SeenDiagnosis.keep(cluster.known().get().home(), state.get(), found.diagnosis(), start);
        }
        return found;
    }
}
