package dev.quorate.change.runner;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The unfinished operations that this machine has on record, with the rolling change of which the hosts know. The hosts say best whether
 * that is paused, or belongs to another console.
 *
 * @param unchecked why the hosts could not be asked, so that an operation may be missing
 */
public record UnfinishedSurvey(List<UnfinishedOperation> operations, Optional<Failure> unchecked) {

    static UnfinishedSurvey of(
            KnownCluster cluster, List<UnfinishedOperation> local, List<NodeLayout> members, Host here)
            throws InterruptedException {
        try {
            return new UnfinishedSurvey(
                    onHosts(cluster, members, here)
                            .map(rolling -> merged(local, rolling))
                            .orElse(local),
                    Optional.empty());
        } catch (OperatorException e) {
            return new UnfinishedSurvey(local, Optional.of(e.failure()));
        }
    }

    /** @throws OperatorException if the hosts could not be asked */
    List<UnfinishedOperation> complete() {
        if (unchecked.isPresent()) {
            throw new OperatorException(unchecked.get());
        }
        return operations;
    }

    static List<UnfinishedOperation> merged(List<UnfinishedOperation> local, UnfinishedOperation rolling) {
        List<UnfinishedOperation> all = new ArrayList<>(local);
        Optional<UnfinishedOperation> same = local.stream()
                .filter(each -> each.kind().onHosts() == rolling.kind())
                .findFirst();
        if (same.isEmpty()) {
            all.add(rolling);
        } else if (rolling.progress().exclusive()) {
            all.set(all.indexOf(same.get()), asOnHosts(same.get(), rolling));
        }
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
}
