package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.session.Reply;
import dev.quorate.session.health.MemberState;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Queries one member repeatedly. Its status, its metrics and its certificate do not wait for each other. */
final class MemberMonitor implements AutoCloseable {

    /** After this time a member counts as unreachable, even if the interval is longer. */
    private static final Duration PATIENCE = Duration.ofMillis(1500);

    /** A page of metrics has thousands of lines, and costs the member and the console far more than a status. */
    private static final Duration METRICS_INTERVAL = Duration.ofSeconds(5);

    /** Above this number of members, metrics are read half as often. */
    private static final int FEW_MEMBERS = 5;

    /** Reading a certificate takes a TLS handshake. */
    private static final Duration CERTIFICATE_INTERVAL = Duration.ofMinutes(5);

    private final Endpoint endpoint;
    private final MetricsHistory history = new MetricsHistory();
    private final RepeatedQuery<EndpointStatus> status;
    private final RepeatedQuery<RecentMetrics> metrics;
    private final RepeatedQuery<Optional<X509Certificate>> certificate;

    /**
     * @param interval between two queries
     * @param patience how long to wait for metrics and certificates, which may be slow over long distances
     * @param members number of members in the cluster
     */
    MemberMonitor(EtcdClient client, Endpoint endpoint, Supplier<Duration> interval, Duration patience, int members) {
        this.endpoint = endpoint;
        this.status = new RepeatedQuery<>(
                endpoint, interval, PATIENCE, place -> client.maintenance().status(place));
        this.metrics = new RepeatedQuery<>(
                endpoint,
                () -> metricsInterval(interval.get(), members),
                patience,
                place -> history.add(client.metrics(place), System.nanoTime()));
        this.certificate =
                new RepeatedQuery<>(endpoint, () -> CERTIFICATE_INTERVAL, patience, client::serverCertificate);
    }

    /** The second reading comes early, because rates need two. */
    private Duration metricsInterval(Duration chosen, int members) {
        Duration shortest = METRICS_INTERVAL.multipliedBy(members > FEW_MEMBERS ? 2 : 1);
        return history.hasRates() && chosen.compareTo(shortest) < 0 ? shortest : chosen;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** @param known the state of the member at the last check of the whole cluster */
    MemberState state(MemberState known) {
        return status.last().map(reply -> state(known.member(), reply)).orElse(known);
    }

    private MemberState state(Member member, Reply<EndpointStatus> reply) {
        Optional<EndpointStatus> own =
                reply.value().filter(answer -> answer.header().memberId() == member.id());
        Optional<Failure> failure = reply.failure();
        if (own.isEmpty() && failure.isEmpty()) {
            failure = Optional.of(Failure.of(ExitCode.BAD_CONNECTION, endpoint + " is served by another member"));
        }
        return new MemberState(member, Optional.of(endpoint), own, failure, reply.took());
    }

    List<Optional<Duration>> latencies() {
        return status.latencies();
    }

    /** Empty if the last attempt to read them failed. */
    Optional<RecentMetrics> metrics() {
        return metrics.last().flatMap(Reply::value);
    }

    /** The certificate that it presents to clients; empty without TLS. */
    Optional<X509Certificate> certificate() {
        return certificate.last().flatMap(Reply::value).flatMap(found -> found);
    }

    @Override
    public void close() {
        status.close();
        metrics.close();
        certificate.close();
    }
}
