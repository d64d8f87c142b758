package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What can be wrong with members that serve.
 *
 * @param refusal why etcd does not know who this client is
 * @param syncs the mean time that each member takes to sync its log, in seconds, by its name; measured only if all serve
 * @param quotas the maximum size of the database at each endpoint
 */
public record ServingEvidence(
        Optional<Failure> refusal,
        MemberHashes hashes,
        Map<String, Double> syncs,
        MassDeletion.Search deletion,
        Map<Endpoint, Long> quotas) {

    public static final ServingEvidence NONE =
            new ServingEvidence(Optional.empty(), MemberHashes.NONE, Map.of(), MassDeletion.Search.NONE, Map.of());

    /** Seconds for a sync of the log: as long as etcd's default interval between heartbeats. */
    public static final double SLOW_SYNC = 0.1;

    private static final int MAX_PERIODS = 4;
    private static final String SYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int FEWEST_SYNCS = 3;

    public static ServingEvidence of(EtcdClient client, EtcdSettings settings, ClusterState state)
            throws InterruptedException {
        Duration deadline = settings.timeouts().command();
        Map<Endpoint, Long> quotas = MemberQuotas.of(client, state, deadline);
        MemberHashes hashes = MemberHashes.of(client, state.members(), deadline);
        if (!state.members().stream().allMatch(MemberState::healthy)) {
            return new ServingEvidence(Optional.empty(), hashes, Map.of(), MassDeletion.Search.NONE, quotas);
        }
        Optional<Failure> refusal = refusal(client, settings);
        List<Metrics> before = metrics(client, state, deadline);
        MassDeletion.Search deletion = refusal.isPresent() ? MassDeletion.Search.NONE : deletion(client, state);
        List<Metrics> after;
        int periods = 0;
        do {
            Sleeper.real().sleep(PERIOD);
            after = metrics(client, state, deadline);
        } while (++periods < MAX_PERIODS && needsMoreSyncs(before, after));
        Map<String, Double> syncs = new TreeMap<>();
        for (int i = 0; i < after.size(); i++) {
            String name = state.members().get(i).name();
            meanSync(before.get(i), after.get(i)).ifPresent(seconds -> syncs.put(name, seconds));
        }
        return new ServingEvidence(refusal, hashes, syncs, deletion, quotas);
    }

    /** A very slow disk completes too few syncs in one period, and they disappear in the mean since its member started. */
    private static boolean needsMoreSyncs(List<Metrics> before, List<Metrics> after) {
        return IntStream.range(0, after.size())
                .mapToObj(i -> new MetricsPeriod(before.get(i), after.get(i), PERIOD))
                .anyMatch(period -> syncsIn(period) < FEWEST_SYNCS && secondsIn(period) > SLOW_SYNC * syncsIn(period));
    }

    /** Between the two readings or, if there were too few syncs, since the member started. */
    public static Optional<Double> meanSync(Metrics before, Metrics after) {
        return Stream.of(before, Metrics.NONE)
                .map(from -> new MetricsPeriod(from, after, PERIOD))
                .filter(period -> syncsIn(period) >= FEWEST_SYNCS)
                .map(period -> secondsIn(period) / syncsIn(period))
                .findFirst();
    }

    private static double syncsIn(MetricsPeriod period) {
        return period.rise(SYNC + "_count", _ -> true);
    }

    private static double secondsIn(MetricsPeriod period) {
        return period.rise(SYNC + "_sum", _ -> true);
    }

    private static List<Metrics> metrics(EtcdClient client, ClusterState state, Duration deadline)
            throws InterruptedException {
        List<Endpoint> endpoints = state.members().stream()
                .map(member -> member.endpoint().orElseThrow())
                .toList();
        return EndpointQuery.ask(
                        endpoints, deadline, endpoint -> Metrics.parse(client.metrics(endpoint), List.of(SYNC)))
                .stream()
                .map(reply -> reply.value().orElse(Metrics.NONE))
                .toList();
    }

    private static MassDeletion.Search deletion(EtcdClient client, ClusterState state) throws InterruptedException {
        long revision =
                state.members().getFirst().status().orElseThrow().header().revision();
        try {
            return MassDeletion.before(revision, client);
        } catch (OperatorException e) {
            return MassDeletion.Search.skipped(e.failure().what()); // the user may not read all keys
        }
    }

    /** Some releases tell anybody their status. A user with few permissions is not locked out, and may ask for its own roles. */
    private static Optional<Failure> refusal(EtcdClient client, EtcdSettings settings) {
        if (settings.credentials().isPresent()) {
            return Optional.empty();
        }
        Optional<String> user = settings.tls()
                .certificate()
                .flatMap(
                        file -> PemFiles.certificates(file).getFirst().subject().commonName());
        return failureOf(() -> client.keys().range(RangeRequest.HEALTH.withSerializable(true)))
                .filter(failure -> failure.refusal().isAboutLogin())
                .filter(_ -> user.isEmpty()
                        || failureOf(() -> client.access().rolesOf(user.get())).isPresent());
    }

    private static Optional<Failure> failureOf(Runnable call) {
        try {
            call.run();
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        }
    }
}
