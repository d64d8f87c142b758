package dev.quorate.diagnosis.evidence;

import dev.quorate.format.datadir.DataDirectory;
import java.util.List;

/** Recognizes a cluster that somebody is still setting up. One that has lost all its data looks the same. */
public record UnformedCluster(ClusterEvidence evidence) {

    /** Whether nothing here or on any host shows that the cluster has ever served. */
    public boolean hasNoTrace() {
        return (evidence.subject().unknown().isPresent()
                        || evidence.subject().known() == EvidenceSubject.Known.NEVER_SEEN)
                && evidence.past().snapshot().isEmpty()
                && evidence.site().history().record().isEmpty()
                && evidence.members().stream()
                        .allMatch(member -> member.findings()
                                .filter(UnformedCluster::neverServed)
                                .isPresent());
    }

    private static boolean neverServed(MemberFindings found) {
        return found.lastBackup().isEmpty() && found.data().stream().allMatch(DataDirectory::hasNeverServed);
    }

    /** False if all members have begun as one cluster, so that only something else, such as the network, can be in the way. */
    public boolean isIncomplete() {
        return hasNoTrace()
                && (!blank().isEmpty()
                        || clusters() > 1
                        || RosterRow.all(evidence)
                                .anyMatch(row -> row.wrongEntry().isPresent())
                        || !evidence.names(MemberCondition.EMPTY).isEmpty());
    }

    /** The members whose log has no entry at all. */
    private List<String> blank() {
        return evidence.names(
                member -> member.data().filter(data -> data.lastIndex() == 0).isPresent());
    }

    /** The number of cluster IDs in the data of the members. */
    private long clusters() {
        return evidence.members().stream()
                .flatMap(member -> member.data().stream())
                .map(DataDirectory::clusterId)
                .distinct()
                .count();
    }
}
