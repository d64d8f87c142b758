package dev.quorate.diagnosis.collect;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.Auditor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the assessment that {@code recover} and {@code doctor} show, and records it for {@code status} and the prompt. */
public record Assessments(
        EvidenceCollector collector,
        EndpointRecords endpoints,
        AuditFile log,
        Auditor auditor,
        CommandParser parser,
        DryRuns dryRuns) {

    /** Enough for the entries of several large plans. */
    private static final int LOG_BYTES = 1 << 20;

    /** For all dry runs of one assessment. It is longer than a connection to a host may take. */
    private static final Duration DRY_RUN_TIMEOUT = Duration.ofSeconds(20);

    public Assessment of(AssessedCluster cluster) throws InterruptedException {
        return of(cluster, Optional.empty());
    }

    /** @param snapshot to restore a cluster from that has no cluster file */
    public Assessment of(AssessedCluster cluster, Optional<String> snapshot) throws InterruptedException {
        if (snapshot.isPresent() && cluster.known().isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--snapshot is only for a cluster of which just the endpoints are known",
                    "run 'recover restore FILE'; Quorate can restore this cluster itself");
        }
        return of(cluster, snapshot.map(endpoints::snapshot), true);
    }

    /** For routine checks, of which only a fault belongs in the audit log. */
    public Assessment asRoutine(AssessedCluster cluster) throws InterruptedException {
        return of(cluster, Optional.empty(), false);
    }

    private Assessment of(AssessedCluster cluster, Optional<RestorableSnapshot> snapshot, boolean alwaysLogged)
            throws InterruptedException {
        Instant start = auditor.clock().instant();
        ClusterEvidence evidence = endpoints.addTo(cluster, collector.of(cluster), snapshot);
        Assessment found = DiagnosisRules.assess(evidence);
        if (!found.diagnosis().healthy() || !found.diagnosis().steps().isEmpty()) {
            // The audit log is large, so it is read only if there is something to repair.
            found = tried(
                    found,
                    FailedRepair.in(
                            log.last(LOG_BYTES), evidence, evidence.records().now(), parser));
        }
        if (alwaysLogged || !found.diagnosis().healthy()) {
            auditor.recordIfPossible(start, evidence.cluster(), found.event(), 0);
        }
        if (cluster.clusterDirectory().isPresent()) {
            found.remember(cluster.clusterDirectory().get(), start);
        }
        return found;
    }

    /** Assesses again with the dry runs of the advice. If that brings up other commands, these are tried too. */
    private Assessment tried(Assessment first, List<FailedRepair> failures) throws InterruptedException {
        Instant end = collector.working().instant().plus(DRY_RUN_TIMEOUT);
        ClusterEvidence evidence = first.evidence();
        Map<String, DryRunResult> results = new HashMap<>();
        Assessment found = first;
        do {
            List<String> commands = found.untriedCommands();
            if (!commands.isEmpty()) {
                results.putAll(dryRuns.of(
                        commands, Duration.between(collector.working().instant(), end)));
            }
            found = DiagnosisRules.assess(evidence.with(evidence.records().with(failures, results)));
        } while (!found.untriedCommands().isEmpty());
        return found;
    }
}
