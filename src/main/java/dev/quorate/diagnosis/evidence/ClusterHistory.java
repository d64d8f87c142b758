package dev.quorate.diagnosis.evidence;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.LearnedRecord;
import dev.quorate.cluster.records.RevisionRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What this machine has on record about a cluster.
 *
 * @param since when it got its present data; the revision of an older snapshot cannot be compared with its own
 * @param outsiders members of the cluster file that have not joined, or that a recovery has left out
 * @param moved members that have another address in the cluster file than they last ran with
 * @param record the newest here or on the hosts
 */
public record ClusterHistory(Instant since, Set<String> outsiders, Set<String> moved, Optional<ClusterRecord> record) {

    public static final ClusterHistory NONE = new ClusterHistory(Instant.MIN, Set.of(), Set.of(), Optional.empty());

    /** A home that has the cluster's file learns what other operators have recorded on the hosts that answer. */
    public static ClusterHistory of(
            KnownCluster cluster, boolean hasFile, List<NodeLayout> layouts, List<NodeLayout> answering)
            throws InterruptedException {

        Optional<ClusterRecord> record = LearnedRecord.newest(cluster, OperationContext.nodes(answering));
        if (hasFile) {
            record.ifPresent(found -> LearnedRecord.keep(cluster, found));
        }
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        return new ClusterHistory(
                RevisionRecord.of(cluster.clusterDirectory())
                        .map(RevisionRecord::time)
                        .orElse(Instant.MIN),
                names(layouts, layout -> joined.isNewcomer(layout.member().name())),
                names(
                        layouts,
                        layout -> layout.move()
                                .filter(move -> !move.formerHosts().isEmpty())
                                .isPresent()),
                record);
    }

    /** The revision on record on the hosts, if it is that of the cluster {@code id}. */
    public Optional<RevisionRecord> revisionOnHosts(long id) {
        return record.filter(found -> found.clusterId() == id)
                .map(found -> new RevisionRecord(RecordCopies.PATTERN, found.since(), found.revision()));
    }

    private static Set<String> names(List<NodeLayout> layouts, Predicate<NodeLayout> wanted) {
        return layouts.stream()
                .filter(wanted)
                .map(layout -> layout.member().name())
                .collect(Collectors.toSet());
    }
}
