package dev.quorate.diagnosis.collect;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.Auditor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the assessment that {@code recover} and {@code doctor} show, and records it for {@code status} and the prompt.
 *
 * @param sudoFlags those of the command, which the advice needs too
 */
public record Assessments(
        EvidenceCollector collector,
        EndpointRecords endpoints,
        AuditFile log,
        Auditor auditor,
        CommandParser parser,
        DryRuns dryRuns,
        EndpointDiagnosis withoutHosts,
        List<String> sudoFlags) {

    /** Enough for the entries of several large plans. */
    private static final int LOG_BYTES = 1 << 20;

    /** For all dry runs of one assessment, on top of the time that a connection to a host may take. */
    private static final Duration DRY_RUN_TIMEOUT = Duration.ofSeconds(10);

    /** The evidence is collected at most this often: while a link fails, while it is down, and after it is back. */
    private static final int LOOKS = 3;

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
        Optional<RestorableSnapshot> source = snapshot.map(endpoints::snapshot);
        Instant start = auditor.clock().instant();
        return logged(assess(cluster, Depth.forRepair(cluster.settings().timeouts()), source), start);
    }

    /** For routine checks, of which only a fault belongs in the audit log. */
    public Assessment asRoutine(AssessedCluster cluster, Depth depth) throws InterruptedException {
        Instant start = auditor.clock().instant();
        if (!depth.hosts()) {
            cluster.known().ifPresent(Assessments::noteIgnoredEdits);
            return withoutHosts.of(guard(cluster).require(collector.of(cluster, depth)));
        }
        Assessment found = assess(cluster, depth, Optional.empty());
        return found.diagnosis().healthy() ? found : logged(found, start);
    }

    private EndpointGuard guard(AssessedCluster cluster) {
        return EndpointGuard.of(cluster, withoutHosts.records());
    }

    private Assessment logged(Assessment found, Instant start) {
        auditor.recordIfPossible(start, found.evidence().cluster(), found.event(), 0);
        return found;
    }

    private Assessment assess(AssessedCluster cluster, Depth depth, Optional<RestorableSnapshot> snapshot)
            throws InterruptedException {
        Instant start = auditor.clock().instant();
        AssessedCluster located = located(cluster);
        var probe = new RecordProbe(collector, endpoints.stateDirectory(), new HashSet<>());
        Assessment found = confirmed(probe, located, depth, snapshot);
        if (cluster.clusterDirectory().isPresent()) {
            new RememberedFindings(found, cluster.clusterDirectory().get()).remember(start);
        } else if (cluster.context().isPresent()) {
            new RememberedFindings(found, cluster.context().get()).rememberRevision(Duration.ZERO);
        }
        return found;
    }

    private AssessedCluster located(AssessedCluster cluster) throws InterruptedException {
        if (cluster.known().isEmpty()) {
            return cluster;
        }
        KnownCluster found = new RenumberedHosts(collector.hosts(), collector.working())
                .find(cluster.known().get());
        noteIgnoredEdits(found);
        return cluster.as(found, cluster.unknown());
    }

    private static void noteIgnoredEdits(KnownCluster cluster) {
        cluster.draft().notesOnIgnored().forEach(CommandNotes::say);
    }

    /** Collects the evidence again if there is a sign that it is no longer true. */
    private Assessment confirmed(
            RecordProbe probe, AssessedCluster cluster, Depth depth, Optional<RestorableSnapshot> snapshot)
            throws InterruptedException {
        var silence = new SilenceCheck<>(collector.hosts(), layout -> HostEvidence.of(layout, collector.clock()));
        for (int look = 1; ; look++) {
            ClusterEvidence collected = guard(cluster).require(probe.collect(cluster, depth));
            Optional<KnownCluster> doubted = look < LOOKS ? cluster.known() : Optional.empty();
            try (var contradicted =
                    Pending.of(true, () -> doubted.isPresent() && silence.contradicts(doubted.get(), collected))) {
                Assessment found = judge(cluster, collected, snapshot);
                if (!(look == 1 && found.mayBeOutdated()) && !contradicted.get()) {
                    return found;
                }
            }
        }
    }

    private Assessment judge(AssessedCluster cluster, ClusterEvidence collected, Optional<RestorableSnapshot> snapshot)
            throws InterruptedException {
        ClusterEvidence evidence = endpoints.addTo(
                cluster, withRetired(collected).with(collected.subject().with(sudoFlags)), snapshot);
        Assessment found = DiagnosisRules.assess(evidence);
        Duration connecting = cluster.known()
                .map(known -> MemberRuntime.of(known.spec()).site().connectTimeout())
                .orElse(MemberRuntime.SSH_TIMEOUT);
        if (found.diagnosis().healthy()
                && !found.diagnosis().concernsClients()
                && found.diagnosis().offers().isEmpty()) {
            // the audit log is large, so it is read only if there is something to explain
            List<String> commands = found.commandsWithUnknownEffects();
            return commands.isEmpty()
                    ? found
                    : found.withSideEffects(dryRuns.of(commands, DRY_RUN_TIMEOUT.plus(connecting)));
        }
        List<AuditEntry> entries = log.last(LOG_BYTES);
        ClusterEvidence dated =
                evidence.with(evidence.records().afterPlan(FailedRepair.lastPlan(entries, evidence.cluster())));
        found = DiagnosisRules.assess(dated);
        return tried(found, failures(entries, found), DRY_RUN_TIMEOUT.plus(connecting));
    }

    /** Without the hosts, only the records of this machine show that a recovery has excluded the members that answer. */
    private ClusterEvidence withRetired(ClusterEvidence evidence) {
        boolean retired = !evidence.hosts()
                && evidence.state().flatMap(withoutHosts.records()::retired).isPresent();
        return evidence.with(evidence.records().withRetired(retired));
    }

    /** A failure can lead to other advice, which may have failed too. */
    private List<FailedRepair> failures(List<AuditEntry> entries, Assessment found) {
        ClusterEvidence evidence = found.evidence();
        Instant now = evidence.records().now();
        List<FailedRepair> first = FailedRepair.in(entries, evidence, now, parser, found.commands());
        if (first.isEmpty()) {
            return first;
        }
        Assessment next = DiagnosisRules.assess(evidence.with(evidence.records().with(first, Map.of())));
        List<String> commands = Stream.concat(found.commands().stream(), next.commands().stream())
                .distinct()
                .toList();
        return FailedRepair.in(entries, evidence, now, parser, commands);
    }

    /** Assesses again with the dry runs of the advice. If that brings up other commands, these are tried too. */
    private Assessment tried(Assessment first, List<FailedRepair> failures, Duration timeout)
            throws InterruptedException {
        Instant end = collector.working().instant().plus(timeout);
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
