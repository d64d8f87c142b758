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
import dev.quorate.cluster.records.UnfinishedOperations;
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

    private RecoveryProgress() {}

    /**
     * Changes nothing. Empty if no recovery is on record.
     *
     * @param answering the members whose hosts answer
     */
    public static Optional<UnfinishedRecovery> unfinished(KnownCluster cluster, List<NodeLayout> answering, Clock clock)
            throws InterruptedException {
        Optional<RecoveryRecord> found = RecoveryRecord.read(cluster.clusterDirectory());
        return found.isEmpty() ? Optional.empty() : Optional.of(unfinished(found.get(), cluster, answering, clock));
    }

    private static UnfinishedRecovery unfinished(
            RecoveryRecord record, KnownCluster cluster, List<NodeLayout> answering, Clock clock)
            throws InterruptedException {
        Set<String> silent = new LinkedHashSet<>(cluster.members(List.of()));
        silent.removeAll(record.request().without());
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        List<OnHost> hosts = new ArrayList<>();
        boolean spared = false;
        boolean elsewhere = false;
        for (Node node : OperationContext.nodes(answering)) {
            try {
                if (silent.contains(node.name())) {
                    Optional<OnHost> host =
                            OnDemandHost.unlessSpared(() -> Optional.of(OnHost.of(node, record, joined)));
                    host.ifPresent(hosts::add);
                    spared |= host.isEmpty();
                    elsewhere |=
                            host.isPresent() && SurvivingData.isElsewhere(cluster.clusterDirectory(), record, node);
                    silent.remove(node.name());
                }
            } catch (OperatorException _) {
                // it stays among the silent ones
            }
        }
        RecoveryPhase phase =
                record.request().inPlace().isPresent() ? RecoveryPhase.IN_PLACE : of(record, joined, hosts);
        Optional<RecoveryRequest> own = ownRequest(cluster, record);
        phase = matches(record, own, cluster, clock) ? phase : phase.obsolete();
        return new UnfinishedRecovery(
                own.orElse(record.request()).line(),
                Duration.between(record.begun(), clock.instant()),
                phase,
                List.copyOf(silent),
                runningNow(cluster),
                !spared || !hosts.isEmpty() || record.verified(),
                phase.isObsolete() ? Optional.empty() : lack(own.isEmpty(), elsewhere),
                record.request().without());
    }

    private static Optional<String> runningNow(KnownCluster cluster) {
        return ClusterLock.holder(cluster.clusterDirectory())
                .filter(holder -> holder.subjects()
                        .contains(UnfinishedOperations.recovery(cluster.name()).key()))
                .map(ClusterLock.Holder::text);
    }

    private static Optional<UnfinishedRecovery.Lack> lack(boolean snapshot, boolean survivingData) {
        if (snapshot) {
            return Optional.of(UnfinishedRecovery.Lack.SNAPSHOT);
        }
        return survivingData ? Optional.of(UnfinishedRecovery.Lack.SURVIVING_DATA) : Optional.empty();
    }

    /** Empty for a restore whose snapshot was not named on this machine. */
    private static Optional<RecoveryRequest> ownRequest(KnownCluster cluster, RecoveryRecord record) {
        return record.request().snapshot().isEmpty()
                ? Optional.of(record.request())
                : new OwnRecovery(cluster.clusterDirectory(), record).snapshot().map(record.request()::withSnapshot);
    }

    /** Whether the line would find its record: not if that is too old, or if the snapshot or the members have changed. */
    private static boolean matches(
            RecoveryRecord record, Optional<RecoveryRequest> own, KnownCluster cluster, Clock clock) {
        RecoveryRequest request = own.orElse(record.request());
        var recovery = new Recovery(PlanOptions.NONE, request.bump(), record.token(), request.without(), clock);
        try {
            if (own.isEmpty() || request.isRemote()) { // only the command itself reads the snapshot
                return record.isValidAt(clock.instant())
                        && record.subject().endsWith(" " + recovery.commonTo(cluster.spec()));
            }
            String subject = request.snapshot()
                    .map(file -> new RestoreCluster(cluster, VerifiedSnapshot.ofSnapshotOrDatabase(file), recovery)
                            .subject())
                    .orElse(request.inPlace().isPresent() ? request.line() : ForceNewCluster.subject(request.from()));
            return recovery.isOnRecord(cluster, subject);
        } catch (OperatorException _) {
            return false;
        }
    }

    /** Whose data a member has, according to the cluster ID in it. */
    enum Origin {
        /** It has none, or the recovery has not replaced it. */
        UNKNOWN,
        THIS_RECOVERY,
        /** The recovery has replaced its data, and something else has replaced that again. */
        OTHER
    }

    /**
     * What a host has of a recovery.
     *
     * @param touched whether its old data was moved aside or replaced
     * @param lost whether its member has no data that etcd can start with
     */
    record OnHost(StagedData.Progress progress, boolean touched, boolean lost, Origin origin) {

        OnHost(StagedData.Progress progress, boolean touched, boolean lost) {
            this(progress, touched, lost, Origin.UNKNOWN);
        }

        static OnHost of(Node node, RecoveryRecord record, JoinedMembers joined) throws InterruptedException {
            return MemberData.ifOnVolume(() -> Optional.of(read(node, record, joined)))
                    .orElse(new OnHost(StagedData.Progress.NOTHING, false, true));
        }

        private static OnHost read(Node node, RecoveryRecord record, JoinedMembers joined) throws InterruptedException {
            StagedData staged = record.staged(node);
            StagedData.Progress progress = staged.progress();
            boolean replaced = progress == StagedData.Progress.REPLACED;
            boolean needsData = !staged.joins() || (record.verified() && joined.has(node.name()));
            boolean touched = staged.isTouched();
            boolean received = record.verified() ? needsData : replaced;
            // Another machine may have completed the recovery, and deleted the files that show its progress.
            boolean cleared = touched && progress == StagedData.Progress.NOTHING;
            Optional<DataDirectory> data = received || cleared ? node.readData() : Optional.empty();
            boolean damaged = received
                    && data.filter(DataDirectory::startable).isEmpty()
                    && !node.status().alive();
            boolean lost = needsData && (damaged || !node.files().exists(node.data()));
            return new OnHost(progress, touched, lost, origin(data, record, received));
        }

        private static Origin origin(Optional<DataDirectory> data, RecoveryRecord record, boolean received) {
            Optional<Long> found = data.map(DataDirectory::clusterId).filter(id -> id != 0);
            if (found.isEmpty() || record.clusterId().isEmpty()) {
                return Origin.UNKNOWN;
            }
            if (found.equals(record.clusterId())) {
                return Origin.THIS_RECOVERY;
            }
            return received ? Origin.OTHER : Origin.UNKNOWN;
        }

        /** Of a member that does not join another one. After the verification, the files that show the progress may be gone. */
        boolean hasNewData(RecoveryRecord record) {
            return switch (origin) {
                case THIS_RECOVERY -> true;
                case OTHER -> false;
                case UNKNOWN -> record.verified() || progress == StagedData.Progress.REPLACED;
            };
        }

        /** Whether the files of the recovery say that the member has its new data, although it no longer has. */
        private boolean isUndone() {
            return origin == Origin.OTHER || (lost && progress == StagedData.Progress.REPLACED);
        }

        private boolean isCompleted() {
            return origin == Origin.THIS_RECOVERY && progress == StagedData.Progress.NOTHING;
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
        boolean lost = hosts.stream().anyMatch(host -> host.lost() || host.isUndone());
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
        if (hosts.stream().anyMatch(OnHost::isCompleted)) {
            return RecoveryPhase.OBSOLETE;
        }
        if (hosts.stream().anyMatch(OnHost::isUndone)) {
            boolean mixed = hosts.stream().anyMatch(host -> host.touched() && host.origin() != Origin.OTHER);
            return mixed ? RecoveryPhase.OBSOLETE_WHILE_REPLACING : RecoveryPhase.OBSOLETE;
        }
        return hosts.stream().anyMatch(OnHost::touched) ? RecoveryPhase.REPLACING : RecoveryPhase.PREPARING;
    }
}
