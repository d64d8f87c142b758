package dev.quorate.diagnosis.prompt;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * A summary of a cluster's health, as the prompt shows it.
 *
 * @param cluster name of the context, empty if none is in use
 * @param healthy number of voting members that answered and know a leader
 * @param responding number of voting members that answered
 * @param total number of voting members
 * @param quorum whether enough voting members are healthy
 * @param leader name of the leader, if one is known
 * @param alarms types of the active alarms, each once, sorted
 */
public record ClusterHealth(
        Optional<String> cluster,
        int healthy,
        int responding,
        int total,
        boolean quorum,
        Optional<String> leader,
        List<String> alarms,
        Diagnosis diagnosis)
        implements SeenHealth {
    public ClusterHealth {
        alarms = List.copyOf(alarms);
    }

    /** A summary of {@code result}. If no endpoint answered, it has no members. */
    public static ClusterHealth of(Optional<String> cluster, ProbeResult result, Diagnosis diagnosis) {
        return switch (result) {
            case ProbeResult.Nothing nothing ->
                new ClusterHealth(cluster, 0, 0, 0, false, Optional.empty(), List.of(), diagnosis);
            case ClusterState state ->
                new ClusterHealth(
                        cluster,
                        state.votes().healthy(),
                        (int) state.members().stream()
                                .filter(member ->
                                        member.votes() && member.status().isPresent())
                                .count(),
                        state.votes().voters(),
                        state.quorum(),
                        state.leader().map(MemberState::name),
                        state.alarms().stream()
                                .map(Alarm::type)
                                .distinct()
                                .map(Enum::name)
                                .toList(),
                        diagnosis);
        };
    }

    /** Like {@link #of}, but without a leader that does not answer: the others name a dead one until they have elected the next. */
    public static ClusterHealth withAnsweringLeader(Optional<String> cluster, ClusterState state, Diagnosis diagnosis) {
        ClusterHealth all = of(cluster, state, diagnosis);
        Optional<String> leader =
                state.leader().filter(member -> member.status().isPresent()).map(MemberState::name);
        return new ClusterHealth(
                cluster, all.healthy, all.responding, all.total, all.quorum, leader, all.alarms, diagnosis);
    }
}
