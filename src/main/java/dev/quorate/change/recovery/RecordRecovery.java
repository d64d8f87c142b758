package dev.quorate.change.recovery;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records the start of a recovery, in place of any unfinished one.
 *
 * <p>A member that {@linkplain RecoveryRecord#first starts alone} is announced as writable while its command still runs. A restore that
 * was meant to continue that command would discard those writes, so it is refused. A recovery from survivors keeps them: no member
 * has older data by then.
 *
 * @param snapshot as this command names it; a recovery that it continues may have used a copy elsewhere
 */
record RecordRecovery(RecoveryRecord record, Optional<Path> snapshot, OperationContext context) implements Step {

    private Step write() {
        return record.keep("record recovery", context);
    }

    @Override
    public StepLabel label() {
        return write().label();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<RecoveryRecord> earlier = RecoveryRecord.read(context.clusterDirectory())
                .filter(found -> found.first().isPresent() && !found.text().equals(record.text()));
        if (record.request().snapshot().isEmpty() || earlier.isEmpty() || !hasDataLeft(earlier.get())) {
            StepState state = write().inspect();
            return state instanceof StepState.Done && !own().snapshot().equals(snapshot)
                    ? StepState.needed("it continues with another copy of the snapshot")
                    : state;
        }
        return StepState.blocked(
                "%s may have accepted writes since the unfinished '%s', and this command would not continue that recovery"
                        .formatted(
                                earlier.get().first().orElseThrow(),
                                earlier.get().request().line()),
                FailureAdvice.toKeepNewCluster(context.name()));
    }

    /** Whether a member whose data would be replaced still has the data of the {@code earlier} recovery. */
    private boolean hasDataLeft(RecoveryRecord earlier) throws InterruptedException {
        JoinedMembers joined = JoinedMembers.of(context.clusterDirectory());
        for (Node current : OperationContext.nodes(context.reached())) {
            Node node = earlier.asRecorded(current);
            RecoveryProgress.OnHost host = RecoveryProgress.OnHost.of(node, earlier, joined);
            boolean received = earlier.joins(node.name())
                    ? earlier.verified() && node.files().exists(node.data())
                    : host.hasNewData(earlier);
            if (received && !host.lost() && host.origin() != RecoveryProgress.Origin.OTHER) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void apply() throws InterruptedException {
        own().keep(snapshot, OperationContext.nodes(context.reached()));
        write().apply();
    }

    private OwnRecovery own() {
        return new OwnRecovery(context.clusterDirectory(), record);
    }
}
