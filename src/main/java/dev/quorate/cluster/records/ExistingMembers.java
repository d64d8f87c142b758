package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks the hosts whether a cluster exists that this machine has no record of. A plan for a new cluster would write to all hosts at once, and
 * skip the checks that protect a running one. The shared record says more, so it is asked first.
 */
public final class ExistingMembers {

    private ExistingMembers() {}

    /** The cluster with the members that {@code reached} show to have joined, unless this machine knows some. A recovery keeps that record itself. */
    public static Optional<ClusterSpec> find(KnownCluster cluster, List<NodeLayout> reached) {
        ClusterDirectory directory = cluster.clusterDirectory();
        if (!cluster.isNew()
                || directory.has(StateFile.RECOVERY)
                || !MemberOwner.of(cluster.spec()).allows(OwnerTask.CREATE)) {
            return Optional.empty();
        }
        try {
            Set<String> names = joined(cluster, withData(reached));
            List<NodeSpec> members = cluster.spec().members().stream()
                    .filter(member -> names.contains(member.name()))
                    .toList();
            return members.isEmpty()
                    ? Optional.empty()
                    : Optional.of(cluster.spec().withMembers(members));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static List<Node> withData(List<NodeLayout> reached) throws InterruptedException {
        return ParallelWork.onHosts(reached, layout -> hasData(layout) ? List.of(layout.node()) : List.<Node>of())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Data under another token, and directories that cannot be inspected, are refused by the check of the host. */
    private static boolean hasData(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        try {
            return node.files().list(node.logDirectory()).stream().anyMatch(name -> name.endsWith(".wal"))
                    && node.files()
                            .presentText(node.configuration().file())
                            .filter(text -> text.contains(layout.spec().token()))
                            .isPresent();
        } catch (OperatorException e) {
            Tolerated.failure("check the data on " + node.name(), e);
            return false;
        }
    }

    /** A host with data counts even if the cluster file gives its member another name. */
    private static Set<String> joined(KnownCluster cluster, List<Node> holders) throws InterruptedException {
        if (holders.isEmpty()) {
            return Set.of();
        }
        Set<String> names = holders.stream().map(Node::name).collect(Collectors.toCollection(HashSet::new));
        Optional<ClusterRecord> record = LearnedRecord.newest(cluster, holders);
        if (record.isPresent()) {
            names.addAll(record.get().members().values());
            record.get().outsiders().forEach(names::remove);
            return names;
        }
        List<Member> listed = listedIn(holders);
        if (isBeingCreated(listed)) {
            return Set.of();
        }
        listed.forEach(member -> names.add(member.name()));
        return names;
    }

    /** A founding member is listed by name from the start, but with client URLs only after it has served. */
    private static boolean isBeingCreated(List<Member> listed) {
        return listed.isEmpty()
                || listed.stream()
                        .anyMatch(member ->
                                !member.name().isEmpty() && member.clientUrls().isEmpty());
    }

    private static List<Member> listedIn(List<Node> holders) throws InterruptedException {
        for (Node node : holders) {
            List<Member> listed = node.readIdentity()
                    .flatMap(StoredIdentity::database)
                    .map(database -> database.cluster().members())
                    .orElse(List.of());
            if (!listed.isEmpty()) {
                return listed;
            }
        }
        return List.of();
    }
}
