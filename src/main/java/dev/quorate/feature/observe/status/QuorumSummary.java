package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.session.health.ClusterState;

/** The votes of a cluster in one sentence. */
final class QuorumSummary {

    private QuorumSummary() {}

    static String of(ClusterState state) {
        Quorum votes = state.votes();
        if (state.split().isPresent()) {
            return "SPLIT: " + state.split().get();
        }
        if (state.behindProxy()) {
            return "quorum: the cluster has a leader; a gRPC proxy hides its members";
        }
        if (state.writesHang()) {
            return "NO WRITES: the cluster has a leader, but nothing can be written";
        }
        if (votes.present() && !state.partlyHidden()) {
            return "quorum: " + counted(votes) + "; " + room(votes);
        }
        if (state.quorum()) {
            return "quorum: the cluster decides, but only " + counted(votes) + " as seen from here";
        }
        return "NO QUORUM: " + counted(votes) + "; nothing can be written";
    }

    private static String counted(Quorum votes) {
        String members = votes.voters() == 1 ? " voting member healthy, " : " voting members healthy, ";
        return votes.healthy() + " of " + votes.voters() + members + votes.needed() + " needed";
    }

    private static String room(Quorum votes) {
        return switch (votes.tolerance()) {
            case 0 -> "no more may fail";
            case 1 -> "one more may fail";
            default -> votes.tolerance() + " more may fail";
        };
    }
}
