package dev.quorate.change.recovery;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * An interrupted recovery that cannot be continued, because other commands have made one whole cluster of its members. Ending it
 * moves no data, so it needs no decision. If it was also to change settings, only {@link AbortRecovery} ends it.
 */
public final class OvertakenRecovery {

    private final OperationContext context;
    private final RecoveryRecord record;
    private final boolean hasNewData;

    private OvertakenRecovery(OperationContext context, RecoveryRecord record, boolean hasNewData) {
        this.context = context;
        this.record = record;
        this.hasNewData = hasNewData;
    }

    /** Changes nothing. Asks the hosts and the members only if a recovery is on record. */
    public static Optional<OvertakenRecovery> find(OperationContext context) throws InterruptedException {
        ClusterDirectory directory = context.clusterDirectory();
        Optional<RecoveryRecord> found = RecoveryRecord.read(directory)
                .filter(record -> record.request().inPlace().isEmpty());
        int members = context.spec().members().size();
        if (found.isEmpty()
                || context.reached().size() < members
                || !AppliedSettings.read(directory).isUniform()) {
            return Optional.empty();
        }
        RecoveryRecord record = found.get();
        RecoveryPhase phase = RecoveryProgress.onHosts(
                record, JoinedMembers.of(directory), OperationContext.nodes(context.reached()));
        if (phase != RecoveryPhase.REPLACING && !phase.isObsolete()) {
            return Optional.empty();
        }
        ClusterState state = context.etcd(context.reached()).probe();
        if (state.votes().healthy() != members
                || !state.allServe()
                || state.split().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                new OvertakenRecovery(context, record, record.clusterId().equals(Optional.of(state.clusterId()))));
    }

    public List<Stage> stages() {
        return Stage.sequence(
                List.of(Stage.of(new RecordCluster(context, context.reached(), List.of()))),
                new AbortRecovery(record).cleanUp(context));
    }

    /** Belongs after the {@link #stages}. Returns what the operator must be told. */
    public String end() {
        if (hasNewData) {
            RevisionRecord.write(context.clusterDirectory(), 0);
        }
        RecoveryRecord.delete(context.clusterDirectory());
        String line = record.request().line();
        return hasNewData
                ? "the interrupted '%s' is no longer needed, because all members have its data; restart the clients, because they may have seen writes that were lost"
                        .formatted(line)
                : "warning: the interrupted '%s' did not take effect, and the members serve other data; its data can be restored only by a new recovery"
                        .formatted(line);
    }
}
