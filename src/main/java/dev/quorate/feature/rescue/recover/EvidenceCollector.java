package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.Failure;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.hosts.ClusterHosts;
import dev.quorate.change.hosts.ClusterHosts.Hosts;
import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.change.journal.RevisionRecord;
import dev.quorate.change.journal.SeenRevision;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.feature.rescue.recover.HostAnswers.Answer;
import dev.quorate.feature.rescue.recover.plan.UnfinishedRecovery;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.SizeLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the {@link ClusterEvidence}. While the cluster has a quorum, a host that does not answer costs no more than the dial
 * timeout and a second. Without a quorum it gets the time that an SSH connection may take, because the verdict depends on it.
 */
final class EvidenceCollector {

    /** What a host gets on top of the dial timeout, because SSH needs several answers before a command runs. */
    private static final Duration LOGIN = Duration.ofMillis(400);

    private static final Duration CONNECTED_BY = Duration.ofSeconds(10);

    /** To read all files of the log of a member that is down: as a rule five, of 64 MB each. */
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private final ClusterHosts hosts;
    private final SizeLog sizes;
    private final Function<String, Optional<LastSnapshot>> snapshots;
    private final Clock clock;
    private final Clock working;

    /**
     * @param snapshots finds the newest snapshot of a cluster
     * @param working stops while the operator answers a question
     */
    EvidenceCollector(
            ClusterHosts hosts,
            SizeLog sizes,
            Function<String, Optional<LastSnapshot>> snapshots,
            Clock clock,
            Clock working) {
        this.hosts = hosts;
        this.sizes = sizes;
        this.snapshots = snapshots;
        this.clock = clock;
        this.working = working;
    }

    /** What the endpoints say, together and each for itself. */
    private record Endpoints(
            Optional<ProbeResult> together, List<EndpointEvidence> each, ServingEvidence serving, Instant asked) {

        Optional<ClusterState> state() {
            return together.filter(ClusterState.class::isInstance).map(ClusterState.class::cast);
        }

        /** One that completes no write counts as lost: the files of its members may show why. */
        boolean quorum() {
            return state().filter(found -> found.quorum() && !found.writesHang())
                    .isPresent();
        }

        Optional<Failure> silence() {
            return together.filter(ProbeResult.Nothing.class::isInstance)
                    .map(ProbeResult.Nothing.class::cast)
                    .flatMap(nothing -> nothing.replies().stream()
                            .flatMap(reply -> reply.failure().stream())
                            .findFirst());
        }
    }

    /** Collects the evidence and judges it. */
    Assessment assess(AssessedCluster assessed) throws InterruptedException {
        Assessment found = LostQuorum.afterWaiting(
                Assessor.of(of(assessed)), assessed.settings().timeouts().command());
        return assessed.known().isEmpty()
                ? found
                : new KubernetesAdvice(hosts, clock, working)
                        .addTo(found, assessed.known().get());
    }

    ClusterEvidence of(AssessedCluster assessed) throws InterruptedException {
        if (assessed.known().isEmpty()) {
            Endpoints endpoints = endpoints(assessed);
            return evidence(assessed, endpoints, unhosted(endpoints), Optional.empty(), ClusterHistory.NONE);
        }
        KnownCluster cluster = assessed.known().get();
        try (Hosts open = hosts.open(cluster.spec())) {
            List<NodeLayout> layouts = cluster.layouts(member -> new ReadOnlyHost(open.of(member)));
            return ofHosts(assessed, cluster, layouts);
        }
    }

    private static Answer<HostEvidence> answer(Map<String, Answer<HostEvidence>> found, NodeLayout layout) {
        return Objects.requireNonNull(found.get(layout.member().name()));
    }

    private ClusterEvidence ofHosts(AssessedCluster assessed, KnownCluster cluster, List<NodeLayout> layouts)
            throws InterruptedException {
        try (var asked = HostAnswers.ask(layouts, working, layout -> HostEvidence.of(layout, clock))) {
            Endpoints endpoints = assessed.unknown().isPresent() ? overSsh(layouts) : endpoints(assessed);
            Map<String, Answer<HostEvidence>> found = await(asked, assessed, endpoints, layouts);
            List<NodeLayout> answering = layouts.stream()
                    .filter(layout -> answer(found, layout).value().isPresent())
                    .toList();
            // A member that has not noticed the loss of the quorum yet looks healthy, and may have the only data.
            List<NodeLayout> broken = answering.stream()
                    .filter(layout ->
                            !endpoints.quorum() || !serves(endpoints, layout) || mayBeAlone(endpoints, layout))
                    .toList();

            try (var closer = HostAnswers.ask(broken, working, layout -> {
                HostEvidence first = answer(found, layout).value().orElseThrow();
                return MemberFindings.of(layout, first.service(), cluster, clock);
            })) {
                Map<String, Answer<MemberFindings>> findings = closer.within(LONGEST);
                List<MemberEvidence> members = layouts.stream()
                        .map(layout -> layout.member().name())
                        .map(name -> member(
                                name,
                                endpoints,
                                Objects.requireNonNull(found.get(name)),
                                Optional.ofNullable(findings.get(name))))
                        .toList();
                List<MemberEvidence> all = Stream.concat(
                                (endpoints.quorum() ? members : MemberEvidence.combined(members, cluster.home()))
                                        .stream(),
                                others(endpoints, layouts))
                        .toList();
                return evidence(
                        assessed,
                        endpoints,
                        all,
                        UnfinishedRecovery.of(cluster, answering, clock),
                        ClusterHistory.of(assessed, layouts, answering));
            }
        }
    }

    /** A host that accepts connections is slow, not gone, and its member must not be given up. */
    private static Map<String, Answer<HostEvidence>> await(
            HostAnswers<HostEvidence> asked, AssessedCluster assessed, Endpoints endpoints, List<NodeLayout> layouts)
            throws InterruptedException {
        if (!endpoints.quorum()
                || assessed.client().isEmpty()
                || !layouts.getFirst().spec().service().onHosts()) {
            return asked.within(CONNECTED_BY);
        }
        Map<String, Answer<HostEvidence>> found =
                asked.within(assessed.settings().timeouts().dial().plus(LOGIN));
        List<Endpoint> late = layouts.stream()
                .filter(layout -> !serves(endpoints, layout)
                        && answer(found, layout).value().isEmpty())
                .map(EvidenceCollector::sshPort)
                .toList();
        boolean slow = EndpointQuery.ask(late, LOGIN, assessed.client().orElseThrow()::listens).stream()
                .anyMatch(reply -> reply.value().orElse(false));
        return slow ? asked.within(CONNECTED_BY) : found;
    }

    private static Endpoint sshPort(NodeLayout layout) {
        String host = layout.member().host().orElse(layout.member().address());
        return new Endpoint((host.contains(":") ? "[" + host + "]" : host) + ":"
                + layout.spec().ssh().port().orElse(22));
    }

    private static MemberEvidence member(
            String name, Endpoints endpoints, Answer<HostEvidence> host, Optional<Answer<MemberFindings>> findings) {
        Optional<MemberState> state = state(endpoints, name);
        return new MemberEvidence(
                name,
                state,
                state.isPresent() || endpoints.state().isEmpty(),
                host.value(),
                findings.map(Answer::trouble).filter(text -> !text.isEmpty()).orElse(host.trouble()),
                findings.flatMap(Answer::value));
    }

    /**
     * The members of the cluster that its file does not have. One that has never started has no name, so it may be a member of the
     * file that is about to join.
     */
    private static Stream<MemberEvidence> others(Endpoints endpoints, List<NodeLayout> layouts) {
        Set<String> names =
                layouts.stream().map(layout -> layout.member().name()).collect(Collectors.toSet());
        boolean allListed =
                names.stream().allMatch(name -> state(endpoints, name).isPresent());
        return unhosted(endpoints).stream()
                .filter(other -> !names.contains(other.name()))
                .filter(other -> allListed
                        || other.state()
                                .filter(state -> state.member().started())
                                .isPresent());
    }

    private static List<MemberEvidence> unhosted(Endpoints endpoints) {
        return endpoints.state().stream()
                .flatMap(state -> state.members().stream())
                .map(state -> new MemberEvidence(
                        state.name(), Optional.of(state), true, Optional.empty(), "", Optional.empty()))
                .toList();
    }

    /** See {@link LoneStart}. */
    private static boolean mayBeAlone(Endpoints endpoints, NodeLayout layout) {
        return layout.node().isPod()
                && layout.spec().members().size() > 1
                && endpoints
                        .state()
                        .filter(state -> state.members().size() == 1)
                        .isPresent();
    }

    private static boolean serves(Endpoints endpoints, NodeLayout layout) {
        return state(endpoints, layout.member().name())
                .filter(MemberState::healthy)
                .isPresent();
    }

    private static Optional<MemberState> state(Endpoints endpoints, String name) {
        return endpoints.state().stream()
                .flatMap(state -> state.members().stream())
                .filter(member -> member.member().name().equals(name))
                .findFirst();
    }

    private static Optional<Long> clusterId(Endpoints endpoints, List<MemberEvidence> members) {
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
            AssessedCluster assessed,
            Endpoints endpoints,
            List<MemberEvidence> members,
            Optional<UnfinishedRecovery> recovery,
            ClusterHistory history) {
        Optional<Long> clusterId = clusterId(endpoints, members);
        Optional<RevisionRecord> highest = assessed.known()
                .filter(_ -> !endpoints.quorum())
                .flatMap(known -> clusterId.flatMap(new SeenRevision(known.home())::of))
                .or(() -> endpoints.state().flatMap(state -> highest(assessed, state, endpoints.asked(), history)));
        return new ClusterEvidence(
                assessed.name(),
                assessed.scope(),
                assessed.known().isPresent(),
                assessed.unknown().isPresent()
                        || assessed.known().filter(KnownCluster::isNew).isEmpty(),
                endpoints.state(),
                endpoints
                        .together()
                        .flatMap(ProbeResult::refusal)
                        .or(() -> assessed.obstacle()
                                .filter(failure -> failure.refusal().isAboutLogin())),
                endpoints.silence().or(assessed::obstacle),
                endpoints.each(),
                members,
                assessed.client().isPresent() ? ownExpired(assessed.settings().tls()) : List.of(),
                clusterId.flatMap(id -> sizes.of(id).stream().reduce((_, later) -> later)),
                highest,
                assessed.known()
                        .filter(_ -> !endpoints.quorum()
                                || members.stream().anyMatch(LoneStart::isAlone)
                                || highest.filter(earlier -> OlderData.hasFallen(endpoints.state(), earlier))
                                        .isPresent())
                        .flatMap(known -> snapshots.apply(known.spec().name())),
                history,
                endpoints.serving(),
                assessed.unknown(),
                recovery);
    }

    private Optional<RevisionRecord> highest(
            AssessedCluster assessed, ClusterState state, Instant asked, ClusterHistory history) {
        if (assessed.unknown().isPresent()) {
            return history.revisionOnHosts(state.clusterId());
        }
        Optional<ResponseHeader> leader =
                state.leader().flatMap(MemberState::status).map(EndpointStatus::header);
        return assessed.known()
                .map(KnownCluster::home)
                .flatMap(home -> RevisionRecord.of(home)
                        .map(record -> leader.flatMap(header -> new SeenRevision(home).above(header, asked))
                                .orElseGet(() -> record.highest(sizes.of(state.clusterId()), asked))));
    }

    private Endpoints overSsh(List<NodeLayout> layouts) throws InterruptedException {
        Instant start = clock.instant();
        Map<String, EndpointStatus> statuses = new HashMap<>();
        try (var asked = HostAnswers.ask(layouts, working, StatusOverSsh::of)) {
            asked.within(CONNECTED_BY)
                    .forEach((name, answer) ->
                            answer.value().flatMap(status -> status).ifPresent(status -> statuses.put(name, status)));
        }
        return new Endpoints(
                StatusOverSsh.together(layouts, statuses),
                StatusOverSsh.each(layouts, statuses),
                ServingEvidence.NONE,
                start);
    }

    private Endpoints endpoints(AssessedCluster assessed) throws InterruptedException {
        Instant start = clock.instant();
        if (assessed.client().isEmpty()) {
            return new Endpoints(Optional.empty(), List.of(), ServingEvidence.NONE, start);
        }
        EtcdClient client = assessed.client().get();
        EtcdSettings.Timeouts timeouts = assessed.settings().timeouts();
        ExecutorService thread = Daemons.perTask("endpoints");
        try {
            Future<List<EndpointEvidence>> each = thread.submit(() -> each(client, timeouts));
            ProbeResult together = ClusterProbe.forDiagnosis(client, timeouts);
            ServingEvidence serving = together instanceof ClusterState state && state.quorum()
                    ? ServingEvidence.of(client, assessed.settings(), state)
                    : ServingEvidence.NONE;
            return new Endpoints(Optional.of(together), each.get(), serving, start);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            thread.shutdownNow();
        }
    }

    /** Endpoints that are slow but accept connections are asked again, because one of them may be another cluster's. */
    private List<EndpointEvidence> each(EtcdClient client, EtcdSettings.Timeouts timeouts) throws InterruptedException {
        Function<Endpoint, EndpointEvidence> call = endpoint -> EndpointEvidence.of(client, endpoint, clock.instant());
        List<Reply<EndpointEvidence>> replies = EndpointQuery.ask(client.endpoints(), timeouts.dial(), call);
        List<Endpoint> slow = EndpointQuery.slowButListening(client, replies);
        List<Reply<EndpointEvidence>> later = EndpointQuery.ask(slow, timeouts.command(), call);
        return Stream.concat(replies.stream(), later.stream())
                .flatMap(reply -> reply.value().stream())
                .toList();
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
