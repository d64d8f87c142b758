package dev.quorate.feature.rescue.recover;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.change.recovery.RecoveryProgress;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.diagnosis.collect.Assessments;
import dev.quorate.diagnosis.collect.EndpointRecords;
import dev.quorate.diagnosis.collect.EvidenceCollector;
import dev.quorate.diagnosis.collect.JoinerProbe;
import dev.quorate.diagnosis.collect.ReadingsProbe;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The commands that say how to repair a broken cluster.
 *
 * @param snapshots finds the newest snapshot of a cluster
 * @param contextSnapshots finds the newest snapshot of a context that has no cluster file
 * @param backups finds the newest snapshot of the cluster with a name and an ID
 */
public record RecoverFeature(
        SharedServices shared,
        Function<ClusterSpec, Optional<LastSnapshot>> snapshots,
        Function<String, Optional<LastSnapshot>> contextSnapshots,
        CommandParser parser,
        DryRuns dryRuns,
        Function<Invocation, InnerCommands> inner,
        BiFunction<String, Long, Optional<LastSnapshot>> backups)
        implements Feature {

    @Override
    public List<CommandGroup> commands() {
        AssessedClusters clusters = new AssessedClusters(shared);
        return List.of(
                new RecoverCommands(
                        clusters,
                        this::assessments,
                        this::repair,
                        invocation ->
                                new DiagnosedTarget(shared, this::assessments, invocation, inner.apply(invocation)),
                        archive(),
                        shared.clock()),
                new RunbookCommands(new ClusterChoice(shared.stateDirectory(), shared.sessions())),
                new TimelineCommands(
                        shared.stateDirectory(),
                        shared.sessions(),
                        new SharedTimeline(shared),
                        parser,
                        shared.clock()));
    }

    @Override
    public Map<CompletionKind, Supplier<List<String>>> names() {
        return Map.of(
                CompletionKind.RUNBOOK,
                () -> Runbook.all().stream().map(Runbook::name).toList());
    }

    /** The diagnosis of the cluster that the session is connected to. */
    public Assessment diagnose(Values command, Depth depth) throws InterruptedException {
        return new AssessedClusters(shared)
                .inUse(depth.hosts(), cluster -> assessments(command).asRoutine(cluster, depth));
    }

    private void repair(Invocation invocation) throws Exception {
        InnerCommands commands = inner.apply(invocation);
        RepairLoop.run(invocation, commands, new DiagnosedTarget(shared, this::assessments, invocation, commands));
    }

    private Assessments assessments(Values command) {
        var directory = new SnapshotDirectory(shared.stateDirectory(), shared.sessions(), shared.clock());
        return new Assessments(
                collector(),
                new EndpointRecords(shared.stateDirectory(), directory, contextSnapshots),
                new AuditFile(shared.stateDirectory().audit()),
                shared.auditor(),
                parser,
                dryRuns,
                shared.diagnosis(),
                SudoFlags.given(command));
    }

    private EvidenceArchive archive() {
        return new EvidenceArchive(spec -> shared.clusterHosts().open(spec), shared.clock(), shared.working());
    }

    private EvidenceCollector collector() {
        return new EvidenceCollector(
                spec -> shared.clusterHosts().open(spec),
                shared.sizes(),
                snapshots,
                (cluster, answering) -> RecoveryProgress.unfinished(cluster, answering, shared.clock()),
                new ReadingsProbe.Sources(shared.sessions(), shared::operations, shared.backups(), backups),
                new JoinerProbe(
                        spec -> shared.clusterHosts().open(spec),
                        host -> shared.sshHosts().knows(host)),
                shared.clock(),
                shared.working());
    }
}
