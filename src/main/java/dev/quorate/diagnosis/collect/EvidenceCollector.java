package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.change.recovery.V2Loss;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.MissingDisks;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterHistory;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.PastData;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.format.store.Integrity;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.SizeLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the {@link ClusterEvidence}. While the cluster has a quorum, a host that does not answer costs no more than the dial
 * timeout and a second. Without a quorum it gets the time that an SSH connection may take, because the verdict depends on it.
 *
 * @param snapshots finds the newest snapshot of a cluster
 * @param working stops while the operator answers a question
 */
public record EvidenceCollector(
        ClusterHosts hosts,
        SizeLog sizes,
        Function<ClusterSpec, Optional<LastSnapshot>> snapshots,
        UnfinishedRecovery.Source recoveries,
        ReadingsProbe.Sources sources,
        JoinerProbe joiners,
        Clock clock,
        Clock working) {

    /** What a host gets on top of the dial timeout, because SSH needs several answers before a command runs. */
    private static final Duration LOGIN = Duration.ofMillis(400);

    /** To read all files of the log of a member that is down: as a rule five, of 64 MB each. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** What the endpoints and the hosts have said, before the readings are complete. */
    private record Collected(EndpointAnswers endpoints, ClusterEvidence evidence) {}

    /** The evidence that a repair depends on. */
    public ClusterEvidence of(AssessedCluster assessed) throws InterruptedException {
        return of(assessed, Depth.forRepair(assessed.settings().timeouts()));
    }

    ClusterEvidence of(AssessedCluster assessed, Depth depth) throws InterruptedException {
        try (var _ = ReadScope.open();
                var readings = new ReadingsProbe(sources, assessed, depth, clock, working)) {
            Collected found = assessed.known().isEmpty()
                    ? ofEndpoints(assessed, depth, readings)
                    : ofHosts(assessed, depth, readings);
            ClusterEvidence evidence = found.evidence().with(depth, readings.finish(found.endpoints()));
            return evidence.with(evidence.site().with(joiners.of(evidence, assessed, working)));
        }
    }

    private Collected ofEndpoints(AssessedCluster assessed, Depth depth, ReadingsProbe readings)
            throws InterruptedException {
        EndpointAnswers endpoints = EndpointAnswers.of(assessed, depth, clock, readings::beginWith);
        readings.beginAfter(endpoints);
        return new Collected(
                endpoints,
                evidence(
                                assessed,
                                endpoints,
                                unhosted(endpoints),
                                SiteEvidence.withoutHosts(PeerProbes.fromHere(assessed, endpoints)))
                        .with(SettingsProbe.of(assessed, endpoints, List.of(), Map.of()))
                        .with(endpoints.load(assessed, List.of(), SettingComparison.NONE, clock)));
    }

    private Collected ofHosts(AssessedCluster assessed, Depth depth, ReadingsProbe readings)
            throws InterruptedException {
        KnownCluster cluster = assessed.known().orElseThrow();
        try (Hosts open = hosts.open(cluster.spec())) {
            List<NodeLayout> layouts = cluster.layouts(member -> new ReadOnlyHost(open.of(member)));
            try (var asked = HostAnswers.ask(layouts, working, layout -> HostEvidence.of(layout, clock));
                    var _ = HostAnswers.ask(layouts, working, MemberSurvey::ofSettings);
                    var settings = HostAnswers.ask(layouts, working, SettingsProbe::onHost)) {
                readings.beginOnHosts(layouts, asked);
                EndpointAnswers endpoints = EndpointAnswers.of(assessed, depth, clock, readings::beginWith);
                readings.beginAfter(endpoints);
                Map<String, HostReply<HostEvidence>> found = await(asked, assessed, endpoints, layouts);
                List<NodeLayout> answering = readable(found, layouts);
                List<NodeLayout> broken = broken(endpoints, answering);
                try (var _ = HostAnswers.ask(
                        answering, working, layout -> MemberSurvey.of(layout, broken.contains(layout)))) {
                    var compared = SettingsProbe.of(
                            assessed, endpoints, layouts, settings.of(answering, MemberRuntime.SSH_TIMEOUT));
                    ClusterEvidence evidence = closerLook(assessed, endpoints, layouts, found, compared);
                    readings.awaitHosts(depth.routine() ? layouts : answering);
                    return new Collected(endpoints, evidence);
                }
            }
        }
    }

    static HostReply<HostEvidence> answer(Map<String, HostReply<HostEvidence>> found, NodeLayout layout) {
        return Objects.requireNonNull(found.get(layout.member().name()));
    }

    private static List<NodeLayout> readable(Map<String, HostReply<HostEvidence>> found, List<NodeLayout> layouts) {
        return layouts.stream()
                .filter(layout -> answer(found, layout)
                        .value()
                        .filter(host -> host.unread().isEmpty())
                        .isPresent())
                .toList();
    }

    /** A member that has not noticed the loss of the quorum yet looks healthy, and may have the only data. */
    private static List<NodeLayout> broken(EndpointAnswers endpoints, List<NodeLayout> answering) {
        return answering.stream()
                .filter(layout -> !endpoints.quorum() || !serves(endpoints, layout) || mayBeAlone(endpoints, layout))
                .toList();
    }

    private ClusterEvidence closerLook(
            AssessedCluster assessed,
            EndpointAnswers endpoints,
            List<NodeLayout> layouts,
            Map<String, HostReply<HostEvidence>> found,
            SettingComparison compared)
            throws InterruptedException {
        List<NodeLayout> answering = readable(found, layouts);
        OperationRunner operations = sources.operations().get();
        var files = new MemberFilesProbe(assessed, endpoints, answering, compared, clock);
        List<NodeLayout> broken = broken(endpoints, answering);
        try (var load = Pending.of(true, () -> endpoints.load(assessed, answering, compared, clock));
                var unfinished = Pending.of(
                        true,
                        () -> operations.access().unfinished(assessed.known().orElseThrow(), answering));
                var closer = HostAnswers.ask(broken, working, layout -> files.of(layout, answer(found, layout)))) {
            Map<String, HostReply<MemberFindings>> findings = closer.within(TIMEOUT);
            var list = new MemberMatching(endpoints, layouts);
            List<MemberEvidence> members = layouts.stream()
                    .map(layout -> layout.member().name())
                    .map(name -> list.member(
                            name, Objects.requireNonNull(found.get(name)), Optional.ofNullable(findings.get(name))))
                    .toList();
            List<MemberEvidence> own = endpoints.quorum() ? members : files.combined(members);
            List<MemberEvidence> all =
                    Stream.concat(own.stream(), list.others(members)).toList();
            ClusterEvidence evidence =
                    evidence(assessed, endpoints, all, onHosts(assessed, endpoints, layouts, found, members));
            return evidence.with(evidence.records()
                            .withUnfinished(
                                    unfinished.get().operations(),
                                    unfinished.get().unchecked()))
                    .with(compared)
                    .with(load.get());
        }
    }

    private SiteEvidence onHosts(
            AssessedCluster assessed,
            EndpointAnswers endpoints,
            List<NodeLayout> layouts,
            Map<String, HostReply<HostEvidence>> found,
            List<MemberEvidence> members)
            throws InterruptedException {
        List<NodeLayout> answering = readable(found, layouts);
        KnownCluster cluster = assessed.known().orElseThrow();
        List<NodeLayout> known = layouts.stream()
                .filter(layout -> answer(found, layout).value().isPresent())
                .toList();
        Optional<UnfinishedRecovery> recovery = recoveries.find(cluster, known);
        List<MemberEvidence> listed = cluster.hasNewAddresses() ? List.of() : members;
        Predicate<String> unanswering = name ->
                assessed.client().isEmpty() || endpoints.hides(name) || answersThroughHost(assessed, endpoints, name);
        try (var network = Pending.of(true, () -> PeerProbes.between(answering, listed, unanswering, working))) {
            RunEvidence run = new RunProbe(clock, working, MissingDisks.of(cluster.clusterDirectory()))
                    .of(cluster.spec(), layouts, endpoints, found, members);
            return new SiteEvidence(
                    ClusterHistory.of(cluster, assessed.unknown().isEmpty(), layouts, answering),
                    recovery,
                    new KubernetesProbe(clock, working).of(cluster.spec(), answering),
                    network.get(),
                    run,
                    V2Loss.of(layouts, answering),
                    served(endpoints, known));
        }
    }

    private Map<String, Integrity> served(EndpointAnswers endpoints, List<NodeLayout> answering)
            throws InterruptedException {
        boolean alone =
                endpoints.state().filter(state -> state.members().size() == 1).isPresent();
        List<NodeLayout> only = answering.stream()
                .filter(layout -> alone && serves(endpoints, layout))
                .toList();
        Map<String, Integrity> served = new TreeMap<>();
        HostAnswers.await(only, working, TIMEOUT, layout -> MemberData.served(layout.node()))
                .forEach((name, answer) ->
                        served.put(name, answer.value().orElse(new Integrity.NotChecked("could not be read in time"))));
        return served;
    }

    /** A host that accepts connections is slow, not gone, and its member must not be given up. */
    private static Map<String, HostReply<HostEvidence>> await(
            HostAnswers<HostEvidence> asked,
            AssessedCluster assessed,
            EndpointAnswers endpoints,
            List<NodeLayout> layouts)
            throws InterruptedException {
        MemberRuntime runtime = layouts.getFirst().runtime();
        if (!endpoints.quorum()
                || assessed.client().isEmpty()
                || !runtime.site().hasSshHosts()) {
            return asked.within(runtime.site().connectTimeout());
        }
        // Behind a bastion, this machine cannot try the SSH port of a host.
        if (layouts.stream().anyMatch(layout -> answersThroughHost(assessed, endpoints, layout.name()))) {
            return asked.within(runtime.site().connectTimeout());
        }
        Duration distance = assessed.client().orElseThrow().distanceAllowance();
        Map<String, HostReply<HostEvidence>> found =
                asked.within(assessed.settings().timeouts().dial().plus(LOGIN).plus(distance));
        List<Endpoint> late = layouts.stream()
                .filter(layout -> answer(found, layout).value().isEmpty())
                .map(layout -> ClientSettings.endpoint(layout.spec(), layout.member()))
                .toList();
        TunnelFallback routes = assessed.client().orElseThrow().fallback();
        boolean slow = ParallelWork.onHosts(late, endpoint -> routes.mayLogIn(endpoint, LOGIN.plus(distance)))
                .contains(true);
        return slow ? asked.within(MemberRuntime.SSH_TIMEOUT.plus(distance)) : found;
    }

    /** Such an answer does not show that anyone else reaches the client port. */
    private static boolean answersThroughHost(AssessedCluster assessed, EndpointAnswers endpoints, String name) {
        return endpoints
                .member(name)
                .filter(member -> member.status().isPresent())
                .flatMap(MemberState::endpoint)
                .flatMap(endpoint ->
                        assessed.client().flatMap(client -> client.fallback().entrance(endpoint)))
                .isPresent();
    }

    private static List<MemberEvidence> unhosted(EndpointAnswers endpoints) {
        return endpoints.state().stream()
                .flatMap(state -> state.members().stream())
                .map(MemberEvidence::withoutHost)
                .toList();
    }

    /** A member that has lost its data can begin again as a cluster of one, or have been given the data of one. */
    private static boolean mayBeAlone(EndpointAnswers endpoints, NodeLayout layout) {
        return layout.spec().members().size() > 1
                && endpoints
                        .state()
                        .filter(state -> state.members().size() == 1)
                        .isPresent();
    }

    static boolean serves(EndpointAnswers endpoints, NodeLayout layout) {
        return endpoints
                .member(layout.member().name())
                .filter(MemberState::healthy)
                .isPresent();
    }

    private static Optional<Long> clusterId(EndpointAnswers endpoints, List<MemberEvidence> members) {
        return endpoints
                .state()
                .map(ClusterState::clusterId)
                .or(() -> members.stream()
                        .flatMap(member -> member.data().stream())
                        .map(data -> data.clusterId())
                        .filter(id -> id != 0)
                        .findFirst());
    }

    private ClusterEvidence evidence(
            AssessedCluster assessed, EndpointAnswers endpoints, List<MemberEvidence> members, SiteEvidence found) {
        ClusterHistory history = found.history();
        Optional<Long> clusterId = clusterId(endpoints, members);
        Optional<RevisionRecord> highest = assessed.known()
                .filter(_ -> !endpoints.quorum())
                .flatMap(known -> clusterId.flatMap(new SeenRevision(known.clusterDirectory())::of))
                .or(() -> endpoints.state().flatMap(state -> highest(assessed, state, endpoints.asked(), history)));
        var client = new ClientEvidence(
                endpoints.state(),
                endpoints
                        .together()
                        .flatMap(ProbeResult::refusal)
                        .or(() -> assessed.obstacle()
                                .filter(failure -> failure.refusal().isAboutLogin())),
                endpoints.silence().or(assessed::obstacle),
                endpoints.each(),
                assessed.client().isPresent() ? ownExpired(assessed.settings().tls()) : List.of(),
                endpoints.serving(),
                LoadEvidence.NONE);
        var past = new PastData(
                clusterId.map(sizes::of).orElse(List.of()), highest, snapshot(assessed, endpoints, members, highest));

        return new ClusterEvidence(
                assessed.subject().with(ConnectionFlags.ofLine(sources.sessions())),
                client,
                members,
                found,
                past,
                records(assessed, endpoints),
                Depth.ENDPOINTS);
    }

    /** Searching verifies whole snapshots, so it is done only if data may be lost. */
    private Optional<LastSnapshot> snapshot(
            AssessedCluster assessed,
            EndpointAnswers endpoints,
            List<MemberEvidence> members,
            Optional<RevisionRecord> highest) {
        boolean needed = !endpoints.quorum()
                || members.stream().anyMatch(member -> member.management().alone())
                || highest.filter(earlier -> ClusterEvidence.hasFallen(endpoints.state(), earlier))
                        .isPresent();
        return needed ? assessed.known().flatMap(known -> snapshots.apply(known.spec())) : Optional.empty();
    }

    private LocalRecords records(AssessedCluster assessed, EndpointAnswers endpoints) {
        Instant now = clock.instant();
        List<SeenDiagnosis> remembered = assessed.clusterDirectory()
                .flatMap(clusterDirectory ->
                        endpoints.state().map(state -> SeenDiagnosis.of(clusterDirectory, state, now)))
                .orElse(List.of());
        return new LocalRecords(now, remembered, List.of(), false, false)
                .with(assessed.clusterDirectory().map(UnfinishedOperations::of).orElse(List.of()));
    }

    private Optional<RevisionRecord> highest(
            AssessedCluster assessed, ClusterState state, Instant asked, ClusterHistory history) {
        Optional<ResponseHeader> leader =
                state.leader().flatMap(MemberState::status).map(EndpointStatus::header);
        return assessed.revisionDirectory()
                .flatMap(directory -> new SeenRevision(directory).highest(leader, sizes.of(state.clusterId()), asked))
                .or(() -> assessed.unknown().flatMap(_ -> history.revisionOnHosts(state.clusterId())));
    }

    private List<ExpiredCertificate> ownExpired(EtcdSettings.Tls tls) {
        return Stream.of(tls.caCertificate(), tls.certificate())
                .flatMap(Optional::stream)
                .filter(Files::isReadable)
                .flatMap(this::ownExpired)
                .toList();
    }

    private Stream<ExpiredCertificate> ownExpired(Path file) {
        CertificateChain chain = new CertificateChain(PemFiles.certificates(file));
        return ExpiredCertificate.in(chain, "this machine", file.toString(), clock.instant()).stream();
    }
}
