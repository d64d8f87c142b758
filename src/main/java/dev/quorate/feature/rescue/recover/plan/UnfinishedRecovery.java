package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.home.ClusterLock;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.snapshot.VerifiedSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A recovery that was begun on this machine and is not complete.
 *
 * @param line that began it and, unless it is obsolete, continues it; without the name of the cluster
 * @param age the time since it began
 * @param phase according to the hosts that answer
 * @param silent its members whose hosts do not answer
 * @param holder the recovery that is running now, if any
 *
 */
public record UnfinishedRecovery(
        String line, Duration age, RecoveryPhase phase, List<String> silent, Optional<String> holder) {

    /**
     * Changes nothing. Empty if no recovery is on record.
     *
     * @param answering the members whose hosts answer
     */
    public static Optional<UnfinishedRecovery> of(KnownCluster cluster, List<NodeLayout> answering, Clock clock)
            throws InterruptedException {
        Optional<RecoveryRecord> found = RecoveryRecord.read(cluster.home());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        RecoveryRecord record = found.get();
        Set<String> silent = new LinkedHashSet<>(cluster.members(List.of()));
        silent.removeAll(record.request().without());
        List<RecoveryPhase.OnHost> hosts = new ArrayList<>();
        for (Node node : OperationContext.nodes(answering)) {
            if (silent.contains(node.name())) {
                ask(node, record).ifPresent(host -> {
                    hosts.add(host);
                    silent.remove(node.name());
                });
            }
        }
        RecoveryPhase phase = record.request().inPlace().isPresent()
                ? RecoveryPhase.IN_PLACE
                : RecoveryPhase.of(record.verified(), hosts);
        return Optional.of(new UnfinishedRecovery(
                record.request().line(),
                Duration.between(record.begun(), clock.instant()),
                matches(record, cluster, clock) ? phase : phase.obsolete(),
                List.copyOf(silent),
                ClusterLock.holder(cluster.home())
                        .filter(command ->
                                command.startsWith(RestoreCluster.NAME) || command.startsWith(ForceNewCluster.NAME))));
    }

    private static Optional<RecoveryPhase.OnHost> ask(Node node, RecoveryRecord record) throws InterruptedException {
        try {
            return Optional.of(RecoveryPhase.OnHost.of(node, record));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** Whether the line would find its record: not if that is too old, or if the snapshot or the members have changed. */
    private static boolean matches(RecoveryRecord record, KnownCluster cluster, Clock clock) {
        RecoveryRequest request = record.request();
        var recovery = new Recovery(PlanOptions.NONE, request.bump(), record.token(), request.without(), clock);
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
}
