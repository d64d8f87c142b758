package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectory;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out from the hosts how far an interrupted recovery has got. */
public final class RecoveryProgress {
    private static final Set<String> RECOVERIES = Set.of(RestoreCluster.NAME, ForceNewCluster.NAME);

    private RecoveryProgress() {}

    /**
     * Changes nothing. Empty if no recovery is on record.
     *
     * @param answering the members whose hosts answer
     */
    public static Optional<UnfinishedRecovery> unfinished(KnownCluster cluster, List<NodeLayout> answering, Clock clock)
            throws InterruptedException {
        Optional<RecoveryRecord> found = RecoveryRecord.read(cluster.clusterDirectory());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        RecoveryRecord record = found.get();
        Set<String> silent = new LinkedHashSet<>(cluster.members(List.of()));
        silent.removeAll(record.request().without());
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        List<OnHost> hosts = new ArrayList<>();
        boolean spared = false;
        for (Node node : OperationContext.nodes(answering)) {
            try {
                if (silent.contains(node.name())) {
                    Optional<OnHost> host =
                            OnDemandHost.unlessSpared(() -> Optional.of(OnHost.of(node, record, joined)));
                    host.ifPresent(hosts::add);
                    spared |= host.isEmpty();
                    silent.remove(node.name());
                }
            } catch (OperatorException _) {
                // it stays among the silent ones
            }
        }
        RecoveryPhase phase =
                record.request().inPlace().isPresent() ? RecoveryPhase.IN_PLACE : of(record, joined, hosts);
        return Optional.of(new UnfinishedRecovery(
                record.request().line(),
                Duration.between(record.begun(), clock.instant()),
                matches(record, cluster, clock) ? phase : phase.obsolete(),
                List.copyOf(silent),
                ClusterLock.holder(cluster.clusterDirectory())
                        .filter(holder -> RECOVERIES.contains(holder.command()))
                        .map(ClusterLock.Holder::text),
                !spared || !hosts.isEmpty() || record.verified()));
    }

    /** Whether the line would find its record: not if that is too old, or if the snapshot or the members have changed. */
    private static boolean matches(RecoveryRecord record, KnownCluster cluster, Clock clock) {
        RecoveryRequest request = record.request();
        var recovery = new Recovery(PlanOptions.NONE, request.bump(), record.token(), request.without(), clock);
        if (request.isRemote()) { // only the command itself reads the snapshot
            return record.isValidAt(clock.instant())
                    && record.subject().endsWith(" " + recovery.commonTo(cluster.spec()));
        }
        try {
            String subject = request.snapshot()
                    .map(file -> new RestoreCluster(cluster, VerifiedSnapshot.ofSnapshotOrDatabase(file), recovery)
                            .subject())
                    .orElse(request.inPlace().isPresent() ? request.line() : ForceNewCluster.subject(request.from()));
            return recovery.isOnRecord(cluster, subject);
        } catch (OperatorException _) {
            return false;
        }
    }

    /**
     * What a host has of a recovery.
     *
     * @param touched whether its old data was moved aside or replaced
     * @param lost whether its member has no data that etcd can start with
     */
    record OnHost(StagedData.Progress progress, boolean touched, boolean lost) {
        static OnHost of(Node node, RecoveryRecord record, JoinedMembers joined) throws InterruptedException {
            return MemberData.ifOnVolume(() -> Optional.of(read(node, record, joined)))
                    .orElse(new OnHost(StagedData.Progress.NOTHING, false, true));
        }

        private static OnHost read(Node node, RecoveryRecord record, JoinedMembers joined) throws InterruptedException {
            StagedData staged = record.staged(node);
            StagedData.Progress progress = staged.progress();
            boolean replaced = progress == StagedData.Progress.REPLACED;
            boolean needsData = !staged.joins() || (record.verified() && joined.has(node.name()));
            boolean lost = needsData
                    && (!node.files().exists(node.data()) || ((replaced || record.verified()) && isDamaged(node)));
            return new OnHost(progress, staged.isTouched(), lost);
        }

        /** Of a member that does not join another one. After the verification, the files that show the progress may be gone. */
        boolean hasNewData(RecoveryRecord record) {
            return record.verified() || progress == StagedData.Progress.REPLACED;
        }

        private static boolean isDamaged(Node node) throws InterruptedException {
            return !node.status().alive()
                    && node.readData().filter(DataDirectory::startable).isEmpty();
        }
    }

    /**
     * For a command that starts members. While only some have their new data, it would start two clusters, or bring the old data back.
     * If a majority runs, somebody has already decided for one of them.
     *
     * @throws OperatorException if a recovery has stopped at that point, and can be continued
     */
    public static void requireNotReplacing(KnownCluster cluster, List<NodeLayout> answering, Clock clock)
            throws InterruptedException {
        Optional<UnfinishedRecovery> recovery =
                unfinished(cluster, answering, clock).filter(found -> found.phase() == RecoveryPhase.REPLACING);
        if (recovery.isEmpty()) {
            return;
        }
        int running =
                Collections.frequency(Node.states(OperationContext.nodes(answering)), ServiceStatus.State.RUNNING);
        if (running < Quorum.majorityOf(cluster.spec().members().size())) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "a recovery has not finished, and only some members have their new data, so they must not be started",
                    Hint.diagnose("run 'recover %s' to see how to continue it".formatted(cluster.name()))
                            .plus("; ", "to put the old data back, run 'recover abort %s'".formatted(cluster.name())));
        }
    }

    /** Asks the hosts of {@code nodes}. */
    static RecoveryPhase onHosts(RecoveryRecord record, JoinedMembers joined, List<Node> nodes)
            throws InterruptedException {
        List<OnHost> hosts = new ArrayList<>();
        for (Node node : nodes) {
            hosts.add(OnHost.of(node, record, joined));
        }
        return of(record, joined, hosts);
    }

    private static RecoveryPhase of(RecoveryRecord record, JoinedMembers joined, List<OnHost> hosts) {
        RecoveryPhase phase = of(record.verified(), hosts);
        boolean awaited =
                record.directories().keySet().stream().anyMatch(member -> record.joins(member) && !joined.has(member));
        return phase == RecoveryPhase.VERIFIED && awaited ? RecoveryPhase.JOINING : phase;
    }

    /**
     * If a member has lost its data after all got theirs, that is a new disaster: the new cluster may have served, and continuing
     * would bring back older data than the other members have.
     */
    static RecoveryPhase of(boolean verified, List<OnHost> hosts) {
        boolean lost = hosts.stream().anyMatch(OnHost::lost);
        if (verified) {
            return lost ? RecoveryPhase.OBSOLETE : RecoveryPhase.VERIFIED;
        }
        List<StagedData.Progress> progress =
                hosts.stream().map(OnHost::progress).toList();
        if (progress.contains(StagedData.Progress.REPLACED) && !progress.contains(StagedData.Progress.RESTORED)) {
            return lost || progress.contains(StagedData.Progress.NOTHING)
                    ? RecoveryPhase.OBSOLETE
                    : RecoveryPhase.STARTING;
        }
        return hosts.stream().anyMatch(OnHost::touched) ? RecoveryPhase.REPLACING : RecoveryPhase.PREPARING;
    }
}
