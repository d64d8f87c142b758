package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.OwnCertificate;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.ProbeResult;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gathers what {@code status} shows. This usually takes no longer than the dial timeout. Slow members get the command
 * timeout on top of that, and an election or a write that hangs five seconds.
 *
 * @param backups of a cluster, by its name and ID
 */
public record ClusterStatus(SharedServices shared, BiFunction<String, Long, KnownBackups> backups) {

    private static final String START_TIME = "process_start_time_seconds";

    /** Uses the session as later lines will see it, unless only this line has a login for the same cluster. */
    StatusReport probeFromNowOn() throws Exception {
        boolean ownLogin = shared.sessions().current().login().isPresent()
                && shared.sessions().standing().login().isEmpty();
        if (ownLogin
                && shared.sessions()
                        .current()
                        .cluster()
                        .equals(shared.sessions().standing().cluster())) {
            return probe();
        }
        return shared.sessions().under(shared.sessions().standing(), this::probe);
    }

    /** A warning about the connection, if there is one. */
    Optional<String> warning() {
        return shared.sessions().current().warning();
    }

    /** A note for each endpoint of the session that does not answer and that no member has, such as that of a removed one. */
    List<String> nonMembers(ClusterState state) throws InterruptedException {
        EtcdClient client = shared.connections().client();
        Set<String> known = state.members().stream()
                .flatMap(member -> Stream.concat(
                        member.endpoint().stream(),
                        member.member().clientUrls().stream().map(Endpoint::new)))
                .map(Endpoint::authority)
                .collect(Collectors.toSet());
        List<Endpoint> others = client.endpoints().stream()
                .filter(endpoint -> !known.contains(endpoint.authority()))
                .toList();
        if (others.isEmpty() || state.behindProxy() || state.split().isPresent()) {
            return List.of();
        }
        Duration deadline = timeForDetails(shared.sessions().current().etcd().timeouts(), Duration.ZERO);
        return EndpointQuery.ask(others, deadline, client.maintenance()::status).stream()
                .filter(reply -> reply.value().isEmpty())
                .map(reply -> "warning: the endpoint %s is not responding, and no member advertises it"
                        .formatted(reply.endpoint().authority()))
                .toList();
    }

    StatusReport probe() throws InterruptedException {
        Optional<String> cluster = shared.sessions().current().cluster();
        Timeouts timeouts = shared.sessions().current().etcd().timeouts();
        EtcdClient client = shared.connections().client();
        Instant asked = shared.clock().instant();
        long start = System.nanoTime();
        ProbeResult probed = ClusterProbe.forDiagnosis(client, timeouts);
        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        requireTold(probed);
        return switch (probed) {
            case ProbeResult.Nothing nothing ->
                new UnreachableReport(
                        cluster, nothing.replies(), shared.diagnosis().of(nothing, Map.of()), ownCertificateExpiry());
            case ClusterState state -> {
                shared.sizes().add(state);
                Duration deadline = timeForDetails(timeouts, taken).plus(client.distanceAllowance());
                try (var metrics =
                                Pending.of(client.isDistant(), () -> metrics(client, state, deadline.multipliedBy(2)));
                        var unready = Pending.of(client.isDistant(), () -> unready(client, state, timeouts.dial()))) {
                    Map<Endpoint, Long> days = certificateDays(client, state, deadline);
                    Map<Endpoint, Long> quotas = quotas(state, metrics.get());
                    Map<Endpoint, Duration> uptimes = uptimes(metrics.get());
                    shared.diagnosis().noteStarts(state, uptimes);
                    KnownBackups known = backups(cluster, state);
                    yield new MembersReport(
                            cluster,
                            state,
                            days,
                            quotas,
                            unready.get(),
                            uptimes,
                            known,
                            shared.diagnosis()
                                    .of(state, quotas, asked, new Readings.Backups(known.saved(), known.continuous())));
                }
            }
        };
    }

    private KnownBackups backups(Optional<String> cluster, ClusterState state) throws InterruptedException {
        return cluster.map(name -> backups.apply(name, state.clusterId()))
                .orElse(KnownBackups.NONE)
                .with(shared.backups().progress(state.clusterId(), shared.clock()));
    }

    /**
     * As long as the first queries took, since a slow server will be slow here too; at most the time that is left,
     * but at least the dial timeout, because each detail needs a new connection.
     */
    private static Duration timeForDetails(Timeouts timeouts, Duration taken) {
        Duration left = timeouts.dial().plus(timeouts.command()).minus(taken);
        Duration wanted = taken.compareTo(left) > 0 ? left : taken;
        return wanted.compareTo(timeouts.dial()) > 0 ? wanted : timeouts.dial();
    }

    private static void requireTold(ProbeResult probed) {
        probed.refusal().ifPresent(failure -> {
            boolean wrongPassword = failure.refusal() == Refusal.WRONG_PASSWORD;
            throw new OperatorException(
                    wrongPassword
                            ? failure
                            : failure.withHint(
                                    "status requires a user with the root role; add --user root to the command"));
        });
    }

    /** The problems reported by the health checks of members that otherwise answer normally. */
    private static Map<Endpoint, String> unready(EtcdClient client, ClusterState state, Duration timeout)
            throws InterruptedException {
        List<Endpoint> healthy = state.members().stream()
                .filter(MemberState::healthy)
                .flatMap(member -> member.endpoint().stream())
                .toList();
        Map<Endpoint, String> complaints = new LinkedHashMap<>();
        for (Reply<Optional<String>> reply : EndpointQuery.ask(
                healthy,
                timeout.multipliedBy(2).plus(client.distanceAllowance()),
                endpoint -> client.readiness(endpoint, timeout).problem())) {
            reply.value().flatMap(found -> found).ifPresent(found -> complaints.put(reply.endpoint(), found));
        }
        return complaints;
    }

    /** The whole days until the certificate of each answering member expires; negative if it has expired. */
    private Map<Endpoint, Long> certificateDays(EtcdClient client, ClusterState state, Duration deadline)
            throws InterruptedException {

        Map<Endpoint, Long> days = new LinkedHashMap<>();
        for (Reply<Optional<X509Certificate>> reply :
                EndpointQuery.ask(state.answering(), deadline, client::serverCertificate)) {
            reply.value().flatMap(found -> found).ifPresent(found -> days.put(reply.endpoint(), daysLeft(found)));
        }
        return days;
    }

    private long daysLeft(X509Certificate certificate) {
        Duration left = Duration.between(
                shared.clock().instant(), certificate.getNotAfter().toInstant());
        return Math.floorDiv(left.toSeconds(), ChronoUnit.DAYS.getDuration().toSeconds());
    }

    private static Map<Endpoint, Metrics> metrics(EtcdClient client, ClusterState state, Duration deadline)
            throws InterruptedException {
        Map<Endpoint, Metrics> metrics = new LinkedHashMap<>();
        for (Reply<String> reply : EndpointQuery.ask(state.answering(), deadline, client::metrics)) {
            reply.value()
                    .ifPresent(page -> metrics.put(
                            reply.endpoint(), Metrics.parse(page, List.of(MemberQuotas.METRIC, START_TIME))));
        }
        return metrics;
    }

    private static Map<Endpoint, Long> quotas(ClusterState state, Map<Endpoint, Metrics> metrics) {
        Map<Endpoint, Long> quotas = new LinkedHashMap<>();
        for (MemberState member : state.members()) {
            MemberQuotas.of(member, member.endpoint().map(metrics::get))
                    .ifPresent(quota -> member.endpoint().ifPresent(endpoint -> quotas.put(endpoint, quota)));
        }
        return quotas;
    }

    /** By the member's clock at its start and this machine's now; zero if the member's is ahead. */
    private Map<Endpoint, Duration> uptimes(Map<Endpoint, Metrics> metrics) {
        Map<Endpoint, Duration> uptimes = new LinkedHashMap<>();
        long now = shared.clock().instant().getEpochSecond();
        metrics.forEach((endpoint, found) -> found.value(START_TIME)
                .ifPresent(start -> uptimes.put(endpoint, Duration.ofSeconds(Math.max(0, now - start.longValue())))));
        return uptimes;
    }

    private Optional<Instant> ownCertificateExpiry() {
        OwnCertificate own = new OwnCertificate();
        own.refresh(shared.sessions().current());
        return own.of(shared.sessions().current())
                .map(certificate -> certificate.validity().notAfter())
                .filter(shared.clock().instant()::isAfter);
    }
}
