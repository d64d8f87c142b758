package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.session.health.ClusterState;

/** The votes of a cluster in one sentence. */
final class QuorumSummary {

    private QuorumSummary() {}

    /** @param blocked whether something must be fixed, so that no member may be called healthy */
    static String of(ClusterState state, boolean blocked) {
        Quorum votes = state.votes();
        if (state.split().isPresent()) {
            return "SPLIT: " + state.split().get();
        }
        if (state.behindProxy()) {
            return "quorum: the cluster has a leader; a gRPC proxy hides its members";
        }
        if (state.writesSlow()) {
            return "SLOW WRITES: the cluster completes writes, but some time out";
        }
        if (state.writesHang()) {
            return "NO WRITES: the cluster has a leader, but writes do not complete";
        }
        if (state.quorum() && blocked) {
            return "quorum: the cluster has a leader, which %d of %d voting members know (%d needed)"
                    .formatted(votes.healthy(), votes.voters(), votes.needed());
        }
        if (votes.present() && !state.partlyHidden()) {
            return "quorum: " + counted(votes) + ". " + room(votes);
        }
        if (state.quorum()) {
            return "quorum: the cluster has a working leader, but from this machine only " + counted(votes);
        }
        boolean leaderless =
                state.members().stream().anyMatch(member -> member.status().isPresent() && !member.healthy());
        return "NO QUORUM: " + counted(votes) + ". The cluster cannot accept writes."
                + (leaderless ? " A member without a leader does not count as healthy." : "");
    }

    private static String counted(Quorum votes) {
        String members = votes.voters() == 1 ? " voting member is healthy" : " voting members are healthy";
        return votes.healthy() + " of " + votes.voters() + members + " (" + votes.needed() + " needed)";
    }

    private static String room(Quorum votes) {
        return switch (votes.tolerance()) {
            case 0 -> "The cluster cannot tolerate a failure.";
            case 1 -> "The cluster can tolerate 1 failure.";
            default -> "The cluster can tolerate " + votes.tolerance() + " failures.";
        };
    }
}
