package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Report;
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
            return "quorum: " + counted(votes) + ". The cluster " + room(votes);
        }
        if (state.quorum()) {
            return "quorum: the cluster has a working leader, but from this machine only " + counted(votes);
        }
        boolean leaderless =
                state.members().stream().anyMatch(member -> member.status().isPresent() && !member.healthy());
        return "NO QUORUM: " + counted(votes) + ". The cluster cannot accept writes."
                + (leaderless ? " A member without a leader does not count as healthy." : "");
    }

    /** The verdict for a person. It never says "healthy" of the cluster, because the members' data was not compared. */
    static Report headline(String cluster, ClusterState state, Diagnosis diagnosis) {
        String votes = votes(state, diagnosis.severity() == Severity.BLOCKER);
        if (diagnosis.healthy()) {
            return Report.of(cluster + " has a quorum: " + votes, diagnosis.emphasis());
        }
        if (diagnosis.condition() == ClusterCondition.NO_QUORUM) {
            return Report.of(diagnosis.headline(cluster) + ": " + votes, diagnosis.emphasis());
        }
        return Report.of(diagnosis.headline(cluster) + ".", diagnosis.emphasis())
                .fact(votes);
    }

    /** Without a quorum, it counts the members that respond, as the prompt does. */
    private static String votes(ClusterState state, boolean blocked) {
        Quorum votes = state.votes();
        if (state.split().isPresent()) {
            return "";
        }
        if (state.behindProxy()) {
            return "a gRPC proxy hides its members.";
        }
        if (state.quorum() && !blocked && votes.present() && !state.partlyHidden()) {
            return counted(votes) + ". It " + room(votes);
        }
        long responding = state.members().stream()
                .filter(member -> member.votes() && member.status().isPresent())
                .count();
        return "%d of %d voting members %s (%d needed)."
                .formatted(responding, votes.voters(), responding == 1 ? "responds" : "respond", votes.needed());
    }

    private static String counted(Quorum votes) {
        String members = votes.voters() == 1 ? " voting member is healthy" : " voting members are healthy";
        return votes.healthy() + " of " + votes.voters() + members + " (" + votes.needed() + " needed)";
    }

    private static String room(Quorum votes) {
        return switch (votes.tolerance()) {
            case 0 -> "cannot tolerate a failure.";
            case 1 -> "can tolerate 1 failure.";
            default -> "can tolerate " + votes.tolerance() + " failures.";
        };
    }
}
