package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.shared.CopyComparison;
import java.util.List;
import java.util.Optional;

/**
 * The record on the hosts says that the cluster of this machine's copy no longer exists.
 *
 * @param replaced whether the hosts have a new cluster
 * @param update the arguments with which {@code cluster adopt} updates the copy
 */
public record EndedCluster(boolean replaced, String update) {

    /** Empty if the hosts still have the cluster of the copy. */
    public static Optional<EndedCluster> of(CopyComparison found) {
        return switch (found.standing()) {
            case REMOVED -> Optional.of(new EndedCluster(false, found.updateArguments()));
            case REPLACED -> Optional.of(new EndedCluster(true, found.updateArguments()));
            case CURRENT, BEHIND, STALE, FORKED -> Optional.empty();
        };
    }

    /** A running member contradicts a removal, so the members are then diagnosed as usual. */
    public ClusterEvidence addTo(ClusterEvidence evidence) {
        return replaced || running(evidence).isEmpty()
                ? evidence.with(evidence.subject().with(this))
                : evidence;
    }

    /** The members that may be serving clients, even if they refuse the certificate of this machine. */
    public static List<String> running(ClusterEvidence evidence) {
        return evidence.names(member -> member.answers()
                || member.hasProcess()
                || member.failedHandshake().isPresent());
    }
}
