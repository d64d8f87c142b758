package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.session.EndpointQuery;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the maximum database size of each member: in its status, since etcd 3.6, or else in its metrics. */
public final class MemberQuotas {

    /** The name of the metric. */
    public static final String METRIC = "etcd_server_quota_backend_bytes";

    private MemberQuotas() {}

    /** The maximum size in bytes for each endpoint, without the members that do not report it. */
    public static Map<Endpoint, Long> of(EtcdClient client, ClusterState state, Duration deadline)
            throws InterruptedException {
        List<Endpoint> silent = state.members().stream()
                .filter(member -> member.status().isPresent() && said(member).isEmpty())
                .flatMap(member -> member.endpoint().stream())
                .toList();
        Map<Endpoint, Metrics> metrics =
                EndpointQuery.values(silent, deadline, at -> Metrics.parse(client.metrics(at), List.of(METRIC)));
        Map<Endpoint, Long> quotas = new LinkedHashMap<>();
        for (MemberState member : state.members()) {
            of(member, member.endpoint().map(metrics::get))
                    .ifPresent(quota -> quotas.put(member.endpoint().orElseThrow(), quota));
        }
        return quotas;
    }

    private static Optional<Long> said(MemberState member) {
        return member.status().map(EndpointStatus::dbSizeQuota).filter(quota -> quota > 0);
    }

    /** The maximum size of one member's database in bytes, empty if the member does not report it. */
    public static Optional<Long> of(MemberState member, Optional<Metrics> metrics) {
        return said(member).or(() -> metrics.flatMap(MemberQuotas::in));
    }

    static Optional<Long> in(Metrics metrics) {
        return metrics.value(METRIC).map(Double::longValue).filter(quota -> quota > 0);
    }
}
