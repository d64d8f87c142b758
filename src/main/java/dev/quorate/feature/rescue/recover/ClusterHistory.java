package dev.quorate.feature.rescue.recover;

import dev.quorate.change.home.JoinedMembers;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.journal.RevisionRecord;
import dev.quorate.change.node.NodeLayout;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What this machine has on record about a cluster.
 *
 * @param since when it got its present data; the revision of an older snapshot cannot be compared with its own
 * @param outsiders members of the cluster file that have not joined, or that a recovery has left out
 * @param moved members that have another address in the cluster file than they last ran with
 */
record ClusterHistory(Instant since, Set<String> outsiders, Set<String> moved) {

    static final ClusterHistory NONE = new ClusterHistory(Instant.MIN, Set.of(), Set.of());

    static ClusterHistory of(KnownCluster cluster, List<NodeLayout> layouts) {
        JoinedMembers joined = JoinedMembers.of(cluster.home());
        return new ClusterHistory(
                RevisionRecord.of(cluster.home()).map(RevisionRecord::time).orElse(Instant.MIN),
                names(layouts, layout -> joined.isNewcomer(layout.member().name())),
                names(
                        layouts,
                        layout -> layout.move()
                                .filter(move -> !move.formerHosts().isEmpty())
                                .isPresent()));
    }

    private static Set<String> names(List<NodeLayout> layouts, Predicate<NodeLayout> wanted) {
        return layouts.stream()
                .filter(wanted)
                .map(layout -> layout.member().name())
                .collect(Collectors.toSet());
    }
}
