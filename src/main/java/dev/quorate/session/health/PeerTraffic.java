package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.EndpointQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds members that do not answer here, but take part in the cluster, as behind a firewall or a forwarded port. A leader and
 * its followers exchange heartbeats ten times a second, which their metrics count.
 */
public final class PeerTraffic {

    private static final String CONNECTED = "etcd_network_active_peers";
    private static final String RECEIVED = "etcd_network_peer_received_bytes_total";
    private static final Duration PERIOD = Duration.ofMillis(300);

    private PeerTraffic() {}

    /**
     * {@code result}, with the members that the answering ones hear from.
     *
     * @param deadline for each of two readings of the metrics
     */
    public static ProbeResult addTo(ProbeResult result, EtcdClient client, Duration deadline)
            throws InterruptedException {
        if (!(result instanceof ClusterState state) || !state.quorum()) {
            return result;
        }
        List<Member> silent = state.members().stream()
                .filter(member -> member.role() == Role.UNREACHABLE)
                .map(MemberState::member)
                .toList();
        Optional<Endpoint> witness = state.leader()
                .filter(MemberState::healthy)
                .or(() -> state.members().stream().filter(MemberState::healthy).findFirst())
                .flatMap(MemberState::endpoint);
        return silent.isEmpty() || witness.isEmpty()
                ? state
                : state.hearing(heard(silent, () -> read(client, witness.get(), deadline)));
    }

    private interface Reading {
        Metrics now() throws InterruptedException;
    }

    /** A connection alone proves nothing: it outlasts a host that was switched off by some seconds. */
    private static Set<Long> heard(List<Member> silent, Reading reading) throws InterruptedException {
        Metrics before = reading.now();
        if (silent.stream()
                .allMatch(member ->
                        before.sum(CONNECTED, sample -> sample.label("Remote").equals(member.hexId())) == 0)) {
            return Set.of();
        }
        Sleeper.real().sleep(PERIOD);
        MetricsPeriod period = new MetricsPeriod(before, reading.now(), PERIOD);
        return silent.stream()
                .filter(member ->
                        period.rise(RECEIVED, sample -> sample.label("From").equals(member.hexId())) > 0)
                .map(Member::id)
                .collect(Collectors.toSet());
    }

    private static Metrics read(EtcdClient client, Endpoint member, Duration deadline) throws InterruptedException {
        return EndpointQuery.ask(
                        List.of(member),
                        deadline,
                        endpoint -> Metrics.parse(client.metrics(endpoint), List.of(CONNECTED, RECEIVED)))
                .getFirst()
                .value()
                .orElse(Metrics.NONE);
    }
}
