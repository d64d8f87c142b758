package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.session.EndpointQuery;
import java.time.Duration;
import java.util.List;

/** A member reports no status while it commits its database, so on a very slow disk it looks absent. Its metrics show why. */
final class SlowCommits {

    private static final String COMMITS = "etcd_disk_backend_commit_duration_seconds_bucket";
    private static final int FEWEST = 2;

    private SlowCommits() {}

    /** Whether the silence of members is in doubt, and commits have taken more than a second. */
    static boolean mayHideMembers(ClusterState state, EtcdClient client, Duration deadline)
            throws InterruptedException {
        List<Endpoint> endpoints = state.members().stream()
                .filter(member -> member.healthy() || state.votes().healthy() == 0)
                .flatMap(member -> member.endpoint().stream())
                .toList();
        if (endpoints.isEmpty() || !isDoubtful(state)) {
            return false;
        }
        return EndpointQuery.untilFirst(endpoints, deadline, at -> Metrics.parse(client.metrics(at), List.of(COMMITS)))
                .getLast()
                .value()
                .filter(metrics -> upTo(metrics, "+Inf") - upTo(metrics, "1.024") >= FEWEST)
                .isPresent();
    }

    /** Silent members are heard by others, or one of them has listed the members, or there is a leader without a majority. */
    private static boolean isDoubtful(ClusterState state) {
        return state.refusal().isEmpty()
                && (!state.heard().isEmpty()
                        || state.statuses().findAny().isEmpty()
                        || (!state.votes().present() && state.votes().healthy() > 0));
    }

    private static double upTo(Metrics metrics, String seconds) {
        return metrics.sum(COMMITS, sample -> sample.label("le").equals(seconds));
    }
}
