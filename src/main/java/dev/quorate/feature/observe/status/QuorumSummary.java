package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The state of a cluster in one sentence.
 *
 * @param text how many votes there are and what that means
 * @param next what to do next; empty if there is nothing to do
 */
record QuorumSummary(String text, String next) {

    static QuorumSummary of(ClusterState state) {
        Quorum votes = state.votes();
        if (state.split().isPresent()) {
            return new QuorumSummary("SPLIT: " + state.split().get(), "stop your clients, then run recover");
        }
        if (state.behindProxy()) {
            return new QuorumSummary(
                    "quorum: the cluster has a leader; a gRPC proxy hides its members",
                    state.alarms().isEmpty() ? "to see the members, name their own endpoints" : nextOfAlarms(state));
        }
        if (votes.present()) {
            return new QuorumSummary("quorum: " + counted(votes) + "; " + room(votes), nextWithQuorum(state));
        }
        if (state.quorum()) {
            return new QuorumSummary(
                    "quorum: the cluster decides, but only " + counted(votes) + " as seen from here",
                    "name endpoints that can be reached from here: " + absent(state));
        }
        return new QuorumSummary("NO QUORUM: " + counted(votes) + "; nothing can be written", nextWithoutQuorum(state));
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

    private static String nextWithQuorum(ClusterState state) {
        if (!state.alarms().isEmpty()) {
            return nextOfAlarms(state);
        }
        if (state.votes().unhealthy() > 0) {
            return "restore " + absent(state) + " before anything else fails";
        }
        return "";
    }

    private static String nextOfAlarms(ClusterState state) {
        if (state.alarms().stream().anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT)) {
            return "CORRUPT alarm, writes are refused: run recover";
        }
        return "NOSPACE alarm, writes are refused: run space recover";
    }

    /** Members that run without a leader can vote again as soon as enough of them are connected. */
    private static String nextWithoutQuorum(ClusterState state) {
        List<MemberState> running = voters(state, member -> member.role() == Role.LEADERLESS);
        int missing = state.votes().missing() - running.size();
        if (missing <= 0) {
            return names(running) + " run without a leader: wait for an election, then check the network between them";
        }
        return "restart or repair " + missing + " of "
                + names(voters(state, member -> member.status().isEmpty()))
                + "; lost members cannot be removed now, because that needs a quorum too";
    }

    private static String absent(ClusterState state) {
        return names(voters(state, member -> !member.healthy()));
    }

    private static List<MemberState> voters(ClusterState state, Predicate<MemberState> wanted) {
        return state.members().stream()
                .filter(MemberState::votes)
                .filter(wanted)
                .toList();
    }

    private static String names(List<MemberState> members) {
        return members.stream().map(MemberState::name).collect(Collectors.joining(", "));
    }
}
