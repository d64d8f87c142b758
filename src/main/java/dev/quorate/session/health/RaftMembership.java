package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.EndpointQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the member list with raft's configuration. etcd keeps the two apart, and bugs have made them differ (etcd issues 19557,
 * 20967 and 21694). No call returns the configuration, but {@code /debug/vars} has the members that the leader replicates to, and
 * each member's vote, and a metric says whether raft has added a member as a learner. After a restart from a raft snapshot,
 * a learner that is listed as a voter can go unnoticed.
 */
public final class RaftMembership {

    private static final String IS_LEARNER = "etcd_server_is_learner";
    private static final Pattern VOTED = Pattern.compile("\"vote\":\"(?!0\")");
    private static final Pattern PROGRESS = Pattern.compile("\"(\\p{XDigit}{1,16})\":\\{\"match\":");

    /** @param replicated the hexadecimal IDs of all members; only a leader knows them */
    private record Report(boolean voted, boolean learner, Set<String> replicated) {}

    private RaftMembership() {}

    /** {@code state}, with the {@link RaftRole} of each member. A member whose pages cannot be read counts as it is listed. */
    public static ClusterState addTo(ClusterState state, EtcdClient client, Duration deadline)
            throws InterruptedException {
        if (state.members().size() < 2 || state.behindProxy()) {
            return state;
        }
        Map<Endpoint, Report> reports = EndpointQuery.values(state.answering(), deadline, at -> report(client, at));
        // A member that was forced into a cluster of its own leads too, and knows nothing about the votes of the
        // others.
        Set<String> replicated = state.leader()
                .filter(leader -> state.statuses()
                        .allMatch(status -> status.leader() == 0
                                || status.leader() == leader.member().id()))
                .flatMap(MemberState::endpoint)
                .map(reports::get)
                .map(Report::replicated)
                .orElse(Set.of());
        return state.withMembers(
                member -> member.with(role(member, member.endpoint().map(reports::get), replicated)));
    }

    private static RaftRole role(MemberState member, Optional<Report> report, Set<String> replicated) {
        if (member.member().learner()) {
            return report.filter(Report::voted).isPresent() ? RaftRole.VOTER : RaftRole.AS_LISTED;
        }
        if (!replicated.isEmpty() && !replicated.contains(member.member().hexId())) {
            return RaftRole.ABSENT;
        }
        // A member that has not applied its promotion yet says so in its status too.
        boolean hidden = report.filter(Report::learner).isPresent()
                && member.status().filter(status -> !status.learner()).isPresent();
        return hidden ? RaftRole.LEARNER : RaftRole.AS_LISTED;
    }

    /** Only voting members are asked for their vote, so the large page of metrics is rarely needed. */
    private static Report report(EtcdClient client, Endpoint endpoint) {
        String status = raftStatus(client, endpoint);
        boolean voted = VOTED.matcher(status).find();
        return new Report(
                voted,
                !voted && isLearner(client, endpoint),
                PROGRESS.matcher(status).results().map(id -> id.group(1)).collect(Collectors.toSet()));
    }

    private static boolean isLearner(EtcdClient client, Endpoint endpoint) {
        return Metrics.parse(client.metrics(endpoint), List.of(IS_LEARNER)).sum(IS_LEARNER, _ -> true) > 0;
    }

    private static String raftStatus(EtcdClient client, Endpoint endpoint) {
        try {
            return client.page(endpoint, "/debug/vars").stream()
                    .flatMap(String::lines)
                    .filter(line -> line.startsWith("\"raft.status\":"))
                    .findFirst()
                    .orElse("");
        } catch (OperatorException _) {
            return ""; // the metrics may be served at another port
        }
    }
}
