package dev.quorate.change.runner;

import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.change.operation.OperationRules.Verdict;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.recovery.RecoveryProgress;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/** Applies the {@link OperationRules} to one operation. It reads the records of this machine once, and only if they matter. */
final class UnfinishedCheck {

    private final ClusterOperation operation;
    private final KnownCluster cluster;
    private final Lazy<List<UnfinishedOperation>> local;

    /** Notes that are true only if the hosts show nothing to wait for. */
    private final Queue<Runnable> unsaid;

    UnfinishedCheck(ClusterOperation operation, KnownCluster cluster) {
        this(operation, cluster, new ArrayDeque<>());
    }

    private UnfinishedCheck(ClusterOperation operation, KnownCluster cluster, Queue<Runnable> unsaid) {
        this.unsaid = unsaid;
        this.operation = operation;
        this.cluster = cluster;
        this.local = new Lazy<>(() -> UnfinishedOperations.of(cluster.clusterDirectory()));
    }

    /** For the check under the lock: another console may have run since the records were read. */
    UnfinishedCheck afresh() {
        return new UnfinishedCheck(operation, cluster, unsaid);
    }

    /**
     * @param askHosts false if the plan is only shown, so that the rolling change of another console does not matter
     * @throws OperatorException if the operation must wait for an unfinished one
     */
    void require(List<NodeLayout> reached, OperationTools tools, boolean askHosts) {
        if (operation.kind() != OperationKind.UNRESTRICTED) {
            refuseIfWaiting(reached, tools, askHosts);
        }
        while (!unsaid.isEmpty()) {
            unsaid.remove().run();
        }
    }

    private void refuseIfWaiting(List<NodeLayout> reached, OperationTools tools, boolean askHosts) {
        List<NodeLayout> asked = askHosts && OperationRules.waitsForRollingChanges(operation.kind())
                ? reached.stream().filter(member -> !member.joins()).toList()
                : List.of();
        try {
            for (UnfinishedOperation other : UnfinishedSurvey.of(cluster, local.get(), asked, tools.here())
                    .complete()) {
                if (verdict(other) != Verdict.WAITS) {
                    continue;
                }
                if (other.kind() != Kind.RECOVERY) {
                    throw new OperatorException(other.refusal());
                }
                RecoveryProgress.requireNotReplacing(cluster, reached, tools.clock());
            }
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** The other operations that this one is about to complete or to undo. */
    List<UnfinishedOperation> ended() {
        return endsNothing() ? List.of() : others().filter(this::ends).toList();
    }

    /** Tells the operator of the other operations, before the plan is confirmed. One that causes a refusal is named there. */
    void mention(Invocation invocation) {
        if (!operation.asks() || operation.isRecovery() || operation.access() == MemberAccess.READS) {
            return;
        }
        others().forEach(other -> {
            if (ends(other)) {
                unsaid.add(() -> invocation.note(other.statement() + ". This command ends it."));
            } else if (verdict(other) != Verdict.WAITS || other.kind() == Kind.RECOVERY) {
                invocation.note(other.note());
            }
        });
    }

    /** Called when the operation is complete. */
    void end() {
        if (!endsNothing()) {
            new OperationJournal(cluster.clusterDirectory()).remove(this::ends);
        }
    }

    private boolean endsNothing() {
        return operation.kind() == OperationKind.UNRESTRICTED
                && operation.records(cluster).isEmpty();
    }

    private Stream<UnfinishedOperation> others() {
        List<UnfinishedOperation> own = operation.records(cluster);
        return local.get().stream().filter(other -> own.stream().noneMatch(other::isSameAs));
    }

    private boolean ends(UnfinishedOperation other) {
        return verdict(other) == Verdict.ENDS;
    }

    private Verdict verdict(UnfinishedOperation other) {
        return OperationRules.of(operation, other, cluster);
    }
}
