package dev.quorate.change.runner;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.recovery.RecoveryProgress;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares an operation with those that are unfinished. The runner does this for every operation, before it builds the plan. */
record UnfinishedCheck(ClusterOperation operation, KnownCluster cluster) {

    /**
     * What this machine has on record, and the rolling change of which the hosts of {@code members} know. The hosts say best whether that
     * is paused, or belongs to another console.
     */
    static List<UnfinishedOperation> all(KnownCluster cluster, List<NodeLayout> members, Host here)
            throws InterruptedException {
        List<UnfinishedOperation> all = new ArrayList<>(UnfinishedOperations.of(cluster.clusterDirectory()));
        onHosts(cluster, members, here).ifPresent(rolling -> {
            Optional<UnfinishedOperation> local = all.stream()
                    .filter(each -> each.isSameAs(rolling) || each.title().equals(rolling.title()))
                    .findFirst();
            if (local.isEmpty()) {
                all.add(rolling);
            } else if (rolling.progress().exclusive()) {
                all.set(all.indexOf(local.get()), asOnHosts(local.get(), rolling));
            }
        });
        return all;
    }

    /** Every {@code cluster up} of this machine leaves a record there if it fails, even one that only starts a member. */
    private static Optional<UnfinishedOperation> onHosts(KnownCluster cluster, List<NodeLayout> members, Host here)
            throws InterruptedException {
        if (cluster.isNew()
                || members.isEmpty()
                || MemberRuntime.of(cluster.spec()).site().createsHosts()) {
            return Optional.empty();
        }
        var records = new ChangeRecords(OperationContext.nodes(members), here, cluster.clusterDirectory());
        Optional<ChangeRecord> open = records.open();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(open.get().asUnfinished(cluster.name(), records.console()))
                .filter(rolling -> rolling.progress().exclusive() || rolling.kind() == Kind.VERSION);
    }

    private static UnfinishedOperation asOnHosts(UnfinishedOperation local, UnfinishedOperation rolling) {
        if (local.progress().state() == UnfinishedOperation.State.RUNNING) {
            return local; // it pauses before the next member
        }
        // Its own command continues it after a reboot too, which deletes the record on the hosts.
        boolean repeatable = rolling.progress().state() == UnfinishedOperation.State.PAUSED;
        return (repeatable ? local : local.continuedBy(rolling.commands().toContinue()))
                .in(rolling.progress().state(), rolling.progress().by())
                .inPhase(local.progress().phase(), true);
    }

    /**
     * @param askHosts false if the plan is only shown, so that the rolling change of another console does not matter
     * @throws OperatorException if the operation must wait for an unfinished one
     */
    void require(List<NodeLayout> reached, OperationTools tools, boolean askHosts) {
        try {
            compare(reached, tools, askHosts);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private void compare(List<NodeLayout> reached, OperationTools tools, boolean askHosts) throws InterruptedException {
        boolean yieldsToRollingChanges = !operation.runsBeside(UnfinishedOperation.of(Kind.SETTINGS, "", ""));
        List<NodeLayout> asked = askHosts && yieldsToRollingChanges
                ? reached.stream().filter(member -> !member.joins()).toList()
                : List.of();
        for (UnfinishedOperation other : all(cluster, asked, tools.here())) {
            if (operation.ends(other, cluster) || operation.runsBeside(other)) {
                continue;
            }
            if (other.kind() == Kind.RECOVERY) {
                RecoveryProgress.requireNotReplacing(cluster, reached, tools.clock());
            } else if (other.progress().exclusive()) {
                throw new OperatorException(other.refusal());
            }
        }
    }

    /** The other operations that this one is about to complete or to undo. */
    List<UnfinishedOperation> ended() {
        return others().filter(other -> operation.ends(other, cluster)).toList();
    }

    /** Tells the operator of the other operations, before the plan is confirmed. */
    void mention(Invocation invocation) {
        if (!operation.asks() || operation.isRecovery() || operation.access() == MemberAccess.READS) {
            return;
        }
        others().forEach(other -> {
            if (operation.ends(other, cluster)) {
                invocation.note(other.statement() + ". This command ends it.");
            } else if (!other.progress().exclusive() || operation.runsBeside(other)) {
                invocation.note(other.note());
            }
        });
    }

    private Stream<UnfinishedOperation> others() {
        List<UnfinishedOperation> own = operation.records(cluster);
        return UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                .filter(other -> own.stream().noneMatch(other::isSameAs));
    }

    /** Called when the operation is complete. */
    void end() {
        new OperationJournal(cluster.clusterDirectory()).remove(other -> operation.ends(other, cluster));
    }
}
