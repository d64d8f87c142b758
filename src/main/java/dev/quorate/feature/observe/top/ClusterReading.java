package dev.quorate.feature.observe.top;

import dev.quorate.session.health.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a cluster at the moment.
 *
 * @param name of the context, if one is in use
 * @param members in the order of {@code state}
 * @param revision the highest of any member
 * @param revisionsPerSecond empty if it is too early to say
 * @param leaderChanges since {@code watched} began
 * @param watched how long the cluster has been watched
 */
record ClusterReading(
        Optional<String> name,
        Instant time,
        ClusterState state,
        List<MemberReading> members,
        long revision,
        Optional<Double> revisionsPerSecond,
        int leaderChanges,
        Duration watched) {

    ClusterReading {
        members = List.copyOf(members);
    }

    /** The term of the leader, or the highest that a member reports. */
    long term() {
        return members.stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(status -> status.raftTerm())
                .max()
                .orElse(0);
    }
}
