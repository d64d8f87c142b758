package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.schedule.SeenSchedule;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.PeerTrust;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.V2Keys;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the {@link Readings} of one diagnosis. Their parts begin as early as they can, so that they add nothing to its time. */
public final class ReadingsProbe implements AutoCloseable {

    private static final int LEASES_CHECKED = 50;

    /** For the files and the log of one host, once it has answered. */
    private static final Duration HOST_TIMEOUT = Duration.ofMinutes(1);

    private final Sources sources;
    private final Session session;
    private final AssessedCluster assessed;
    private final Depth depth;
    private final Clock clock;
    private final Clock working;
    private final List<Pending<?>> begun = new ArrayList<>();
    private Optional<Pending<Readings.Backups>> backups = Optional.empty();
    private Optional<Pending<Readings.Store>> store = Optional.empty();
    private Optional<Pending<Map<String, List<HostFact>>>> allDifferences = Optional.empty();
    private HostAnswers<Readings.HostFiles> files;
    private HostAnswers<List<RefusedClient>> refusals;
    private Readings.Hosts hosts = Readings.Hosts.NONE;

    /**
     * What this machine has for the cluster in use.
     *
     * @param snapshots finds the newest snapshot of a cluster, by its name and its ID
     */
    public record Sources(
            Sessions sessions,
            Supplier<OperationRunner> operations,
            ContinuousBackups backups,
            BiFunction<String, Long, Optional<LastSnapshot>> snapshots) {}

    ReadingsProbe(Sources sources, AssessedCluster assessed, Depth depth, Clock clock, Clock working) {
        this.sources = sources;
        this.session = sources.sessions().current();
        this.assessed = assessed;
        this.depth = depth;
        this.clock = clock;
        this.working = working;
        this.files = HostAnswers.none(working);
        this.refusals = HostAnswers.none(working);
    }

    /** The files of a pod can be read only by starting another pod, which a repair of something else does not justify. */
    void beginOnHosts(List<NodeLayout> layouts, HostAnswers<HostEvidence> asked) {
        if (depth.routine() || !createsHosts()) {
            files = HostAnswers.ask(
                    layouts,
                    working,
                    layout -> files(
                            layout, asked.of(layout.name(), hostTimeout(layout)).orThrow()));
        }
        if (depth.routine()) {
            refusals = HostAnswers.ask(
                    layouts,
                    working,
                    layout -> layout.joins() ? List.of() : ClientSurvey.refusedBy(layout.node(), clock.instant()));
        }
    }

    private static Duration hostTimeout(NodeLayout layout) {
        return layout.runtime().site().connectTimeout().plus(HOST_TIMEOUT);
    }

    void beginWith(ClusterState state) {
        backups = Optional.of(begin(() -> backups(state.clusterId())));
        if (assessed.clusterDirectory().isPresent() && state.allServe() && !createsHosts()) {
            allDifferences = Optional.of(begin(() -> differences(names())));
        }
    }

    /** After the period of the metrics, so that these requests are not counted as those of clients. */
    void beginAfter(EndpointAnswers endpoints) {
        store = endpoints
                .state()
                .filter(state -> depth.routine() && state.refusal().isEmpty())
                .map(state -> begin(() -> store(assessed.client().orElseThrow(), state)));
    }

    /** @param members only {@code doctor} waits for hosts that do not answer, to say why they do not */
    void awaitHosts(List<NodeLayout> members) throws InterruptedException {
        hosts = new Readings.Hosts(
                List.copyOf(files.of(members, HOST_TIMEOUT).values()),
                List.copyOf(refusals.of(members, HOST_TIMEOUT).values()),
                Map.of());
        if (depth.routine() && assessed.clusterDirectory().isPresent()) {
            SeenSchedule.keep(
                    assessed.clusterDirectory().get(),
                    hosts.files().stream()
                            .map(reply -> reply.map(Readings.HostFiles::schedule))
                            .toList(),
                    clock.instant());
        }
    }

    /** For a caller that has closed its own temporary pods, because the comparison may need others. */
    Readings finish(EndpointAnswers endpoints) throws InterruptedException {
        Set<String> reached = hosts.answers().keySet();
        Map<String, List<HostFact>> differences = Map.of();
        if (allDifferences.isPresent() && reached.equals(names())) {
            differences = allDifferences.get().get();
        } else if (assessed.clusterDirectory().isPresent() && (depth.routine() || allDifferences.isPresent())) {
            differences = differences(reached);
        }
        return new Readings(
                endpoints.readings(),
                store.isPresent() ? store.get().get() : Readings.Store.NONE,
                backups.isPresent() ? backups.get().get() : backups(0),
                new Readings.Hosts(hosts.files(), hosts.refusals(), differences),
                assessed.revisionDirectory()
                        .filter(_ -> depth.routine())
                        .map(directory -> ClientCertificate.in(PkiStore.at(directory.pki(), clock)))
                        .orElse(List.of()));
    }

    private Map<String, List<HostFact>> differences(Set<String> members) {
        return new FileComparison(members, !depth.routine())
                .run(sources.operations().get(), assessed.known().orElseThrow());
    }

    private Set<String> names() {
        return assessed.known().orElseThrow().spec().members().stream()
                .map(NodeSpec::name)
                .collect(Collectors.toSet());
    }

    private boolean createsHosts() {
        return assessed.known()
                .filter(cluster -> MemberRuntime.of(cluster.spec()).site().createsHosts())
                .isPresent();
    }

    /** The known backups are those of the cluster in use. A repair does not wait for them unless the cluster answers. */
    private Readings.Backups backups(long clusterId) throws InterruptedException {
        boolean inUse = assessed.known().isEmpty() || session.cluster().equals(Optional.of(assessed.name()));
        if (!inUse || (clusterId == 0 && !depth.routine())) {
            return Readings.Backups.NONE;
        }
        return new Readings.Backups(
                session.cluster()
                        .filter(_ -> depth.routine())
                        .flatMap(name -> sources.snapshots().apply(name, clusterId))
                        .map(LastSnapshot::saved),
                sources.backups().progress(clusterId, clock));
    }

    private Readings.Store store(EtcdClient client, ClusterState state) throws InterruptedException {
        Duration deadline = assessed.settings().timeouts().command();
        List<Endpoint> leader = state.leader().filter(MemberState::healthy).flatMap(MemberState::endpoint).stream()
                .toList();
        try (var applications = Pending.of(true, () -> ApplicationSurvey.of(client));
                var v2Keys = Pending.of(true, () -> V2Keys.of(client, state, deadline))) {
            Optional<LeaseCount> leases =
                    EndpointQuery.ask(leader, deadline, endpoint -> LeaseCount.of(client.at(endpoint), LEASES_CHECKED))
                            .stream()
                            .findFirst()
                            .flatMap(Reply::value);
            return new Readings.Store(
                    state.quorum() ? authentication(client) : Optional.empty(),
                    leases,
                    v2Keys.get(),
                    applications.get());
        }
    }

    private static Optional<Boolean> authentication(EtcdClient client) {
        try {
            return Optional.of(client.access().status().enabled());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    private Readings.HostFiles files(NodeLayout layout, HostEvidence host) throws InterruptedException {
        if (host.unread().isPresent()) {
            throw new OperatorException(host.unread().get());
        }
        if (!depth.routine()) {
            return new Readings.HostFiles(certificates(layout), Optional.empty(), List.of(), Optional.empty());
        }
        try (var certificates = layout.host().ask(() -> certificates(layout));
                var schedule = layout.host().ask(() -> ScheduleStatus.of(layout))) {
            List<Path> withoutVolume =
                    layout.runtime().definitions().risks(layout).withoutVolume();
            return new Readings.HostFiles(certificates.get(), schedule.get(), withoutVolume, PeerTrust.of(layout));
        }
    }

    private static List<KnownCertificate> certificates(NodeLayout layout) throws InterruptedException {
        var paths = new ClusterCertificates(layout.spec());
        List<KnownCertificate> found = new ArrayList<>();
        for (Path file : Stream.concat(
                        paths.trusted().stream(),
                        paths.served(layout.member()).stream().map(ClusterCertificates.Pair::certificate))
                .distinct()
                .toList()) {
            layout.host()
                    .files()
                    .present(file)
                    .flatMap(present -> PemFiles.chain(present.content()))
                    .ifPresent(chain -> found.add(KnownCertificate.of(
                            layout.name(),
                            Optional.of(file),
                            chain.certificates().getFirst().x509())));
        }
        return found;
    }

    /** Another thread does not inherit the session of the command. */
    private <T> Pending<T> begin(Pending.Work<T> work) {
        Pending<T> pending = Pending.of(true, () -> sources.sessions().under(session, work::run));
        begun.add(pending);
        return pending;
    }

    @Override
    public void close() {
        begun.forEach(Pending::close);
        files.close();
        refusals.close();
    }
}
