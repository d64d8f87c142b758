package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.diagnosis.collect.MemberProbe;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.OwnCertificate;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gathers what {@code status} shows. This usually takes no longer than the dial timeout. Slow members get the command
 * timeout on top of that, and an election or a write that hangs five seconds.
 *
 * @param client of the current session
 * @param backups of a cluster, by its name and ID
 */
public record ClusterStatus(
        SharedServices shared, Supplier<EtcdClient> client, BiFunction<String, Long, KnownBackups> backups) {

    /** Uses the session as later lines will see it, unless only this line has a login for the same cluster. */
    StatusReport probeFromNowOn() throws Exception {
        return shared.sessions().under(shared.clusterContexts().logins().standingWithUser(), this::probe);
    }

    /** Whether only the default endpoint was tried in vain. The console then says how to select a cluster. */
    boolean isOfNoCluster(StatusReport report) {
        return report instanceof UnreachableReport
                && shared.resolver().selectionHint(shared.sessions().current()).isPresent();
    }

    /** What this machine knows against the connection or the cluster. {@code asked} is when the probe began. */
    List<String> warnings(StatusReport report, Instant asked) throws InterruptedException {
        RecordWarnings records = shared.diagnosis().records();
        List<String> warnings = new ArrayList<>();
        shared.sessions().current().warning().ifPresent(warnings::add);
        records.unfinished().forEach(operation -> warnings.add(operation.note()));
        if (report instanceof MembersReport found) {
            ClusterState state = found.state();
            warnings.addAll(nonMembers(state));
            records.retired(state)
                    .or(() -> records.otherCluster(state))
                    .or(() -> lostWrites(records, state, asked))
                    .ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Only the leader is sure to have applied all writes. */
    private static Optional<String> lostWrites(RecordWarnings records, ClusterState state, Instant asked) {
        Optional<MemberState> leader = state.split().isEmpty() ? state.leader() : Optional.empty();
        return leader.flatMap(MemberState::status)
                .flatMap(status -> leader.flatMap(MemberState::endpoint)
                        .flatMap(endpoint -> records.noteRevision(endpoint, status.header(), state.listed(), asked)));
    }

    /** A note for each endpoint of the session that does not answer and that no member has, such as that of a removed one. */
    private List<String> nonMembers(ClusterState state) throws InterruptedException {
        EtcdClient client = client().get();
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
        EtcdClient client = client().get();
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
                List<MemberReadings> members =
                        new MemberProbe(client, timeouts, state, Depth.ENDPOINTS).readOnce(deadline);
                shared.diagnosis().records().noteLastWrite(client, state);
                KnownBackups known = backups(state.clusterId());
                Readings readings = Readings.of(members, new Readings.Backups(known.saved(), known.continuous()));
                yield new MembersReport(
                        cluster,
                        state,
                        readings,
                        shared.clock().instant(),
                        known,
                        shared.diagnosis().of(state, readings, asked));
            }
        };
    }

    /** @param clusterId 0 if it is not known */
    KnownBackups backups(long clusterId) throws InterruptedException {
        return shared.sessions()
                .current()
                .cluster()
                .map(name -> backups.apply(name, clusterId))
                .orElse(KnownBackups.NONE)
                .with(shared.backups().progress(clusterId, shared.clock()));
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

    private Optional<Instant> ownCertificateExpiry() {
        return clientCertificateEnd().filter(shared.clock().instant()::isAfter);
    }

    Optional<Instant> clientCertificateEnd() {
        OwnCertificate own = new OwnCertificate();
        own.refresh(shared.sessions().current());
        return own.of(shared.sessions().current())
                .map(certificate -> certificate.validity().notAfter());
    }
}
