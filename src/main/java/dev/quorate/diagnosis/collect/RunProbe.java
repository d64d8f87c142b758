package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.ImageScript;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.records.MissingDisks;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the {@link RunEvidence}. Kubernetes can also explain a member whose files are out of reach.
 *
 * @param missingDisks those that were missing when the cluster lost its data
 */
record RunProbe(Clock clock, Clock working, MissingDisks missingDisks) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(10);
    private static final long FEW_WRITES = 10_000;
    private static final Pattern QUOTA_REACHED = Pattern.compile("NOSPACE|etcdserver: no space");

    RunEvidence of(
            ClusterSpec cluster,
            List<NodeLayout> all,
            EndpointAnswers endpoints,
            Map<String, HostReply<HostEvidence>> hosts,
            List<MemberEvidence> members)
            throws InterruptedException {
        List<NodeLayout> down = all.stream()
                .filter(layout -> !EvidenceCollector.serves(endpoints, layout))
                .toList();
        List<NodeLayout> answering = all.stream()
                .filter(layout ->
                        EvidenceCollector.answer(hosts, layout).value().isPresent())
                .toList();
        List<NodeLayout> asked = MemberRuntime.of(cluster).site().reportedOn(down, answering);
        Map<String, String> discards = new ConcurrentHashMap<>();
        Map<String, List<HostFact>> problems = reported(asked, hosts, discards);
        add(problems, all.getFirst().name(), ofCluster(all, endpoints));
        addTemporary(problems, all, hosts);
        Map<String, RecentErrors> logs = logs(
                problems,
                down.stream()
                        .filter(layout -> !isSpared(EvidenceCollector.answer(hosts, layout)))
                        .toList(),
                answering);
        addOutdated(problems, cluster, down, logs);
        List<NodeLayout> reached = down.stream().filter(answering::contains).toList();
        search(problems, reached, LOG_TIMEOUT, HostFact.Kind.UNKNOWN, RunProbe::ofAdoptedUnit);
        List<NodeLayout> probing = MemberRuntime.of(cluster).site().probingPeers(answering);
        addOtherData(problems, endpoints, members, probing);
        List<NodeLayout> serving =
                probing.stream().filter(layout -> !down.contains(layout)).toList();
        search(problems, serving, LOG_TIMEOUT, HostFact.Kind.UNKNOWN, this::disks);
        if (down.isEmpty()
                && logs.values().stream().anyMatch(log -> !log.errors().isEmpty())) {
            addHidden(problems, probing);
        }
        Map<String, RancherServer> servers =
                cluster.service().hasRancherServers() ? servers(answering, !endpoints.quorum()) : Map.of();
        return new RunEvidence(new RunReports(problems, Map.copyOf(discards)), Optional.of(cluster), logs, servers);
    }

    /** @param ranked whether their copies may be needed */
    private Map<String, RancherServer> servers(List<NodeLayout> answering, boolean ranked) throws InterruptedException {
        Map<String, RancherServer> servers = new TreeMap<>();
        HostAnswers.await(answering, working, TIMEOUT, layout -> {
                    Optional<RancherServer> server = RancherServer.on(layout.host());
                    return ranked && server.isPresent()
                            ? Optional.of(server.get().withRevisions(layout.host()))
                            : server;
                })
                .forEach((name, answer) ->
                        answer.value().flatMap(server -> server).ifPresent(server -> servers.put(name, server)));
        return servers;
    }

    /** @param discards receives the command that discards the volume of each member, where there is one */
    private Map<String, List<HostFact>> reported(
            List<NodeLayout> asked, Map<String, HostReply<HostEvidence>> hosts, Map<String, String> discards)
            throws InterruptedException {
        Map<String, List<HostFact>> problems = new HashMap<>();
        search(problems, asked, TIMEOUT, HostFact.Kind.UNKNOWN, layout -> {
            layout.runtime()
                    .data()
                    .discardVolume(layout.node())
                    .ifPresent(command -> discards.put(layout.name(), command));
            return problems(layout.node(), EvidenceCollector.answer(hosts, layout));
        });
        return problems;
    }

    private static void add(Map<String, List<HostFact>> problems, String member, List<HostFact> more) {
        problems.merge(
                member,
                more,
                (own, _) -> Stream.concat(own.stream(), more.stream()).toList());
    }

    /** The files of a pod without a volume claim cannot be read, so only its definition shows why. */
    private void addTemporary(
            Map<String, List<HostFact>> problems, List<NodeLayout> all, Map<String, HostReply<HostEvidence>> hosts)
            throws InterruptedException {
        List<NodeLayout> unread = all.stream()
                .filter(layout -> EvidenceCollector.answer(hosts, layout)
                        .value()
                        .filter(host -> host.unread().isEmpty())
                        .isEmpty())
                .toList();
        search(
                problems,
                unread,
                LOG_TIMEOUT,
                HostFact.Kind.UNKNOWN,
                layout -> layout.runtime().data().temporaryDirectories(layout.node()).stream()
                        .map(directory -> HostFact.of("process-empty-dir", directory))
                        .toList());
    }

    /** These checks take several commands on each host, so they wait for an error in a log. */
    private void addHidden(Map<String, List<HostFact>> problems, List<NodeLayout> serving) throws InterruptedException {
        search(
                problems,
                serving,
                TIMEOUT,
                HostFact.Kind.FILES_UNKNOWN,
                layout -> ProcessFaults.ofFiles(layout, serving));
    }

    /** Only while the cluster has few writes, or for a member that has none. */
    private void addOtherData(
            Map<String, List<HostFact>> problems,
            EndpointAnswers endpoints,
            List<MemberEvidence> members,
            List<NodeLayout> answering)
            throws InterruptedException {
        long revision = endpoints
                .state()
                .flatMap(ClusterState::leaderRevision)
                .orElse(members.stream()
                        .flatMap(member -> member.data().stream())
                        .mapToLong(DataDirectory::highestRevision)
                        .reduce(1, Math::max));
        List<String> empty = MemberEvidence.names(members.stream()
                .filter(member -> member.findings().isPresent()
                        && member.data()
                                .filter(data -> data.revision() > 1 || !data.startable())
                                .isEmpty())
                .toList());
        List<NodeLayout> searched = answering.stream()
                .filter(layout -> empty.contains(layout.name()) || (endpoints.quorum() && revision < FEW_WRITES))
                .toList();
        search(
                problems,
                searched,
                LOG_TIMEOUT,
                HostFact.Kind.OTHER_DATA_UNKNOWN,
                layout -> OtherData.beside(
                        layout.node(),
                        new OtherData.Revisions(empty.contains(layout.name()) ? 1 : revision, revision)));
    }

    private void addOutdated(
            Map<String, List<HostFact>> problems,
            ClusterSpec cluster,
            List<NodeLayout> down,
            Map<String, RecentErrors> logs)
            throws InterruptedException {
        List<NodeLayout> distrusting = down.stream()
                .filter(layout -> logs.containsKey(layout.name())
                        && logs.get(layout.name()).rejectsAuthority())
                .toList();
        List<Path> trusted =
                distrusting.isEmpty() ? List.of() : List.copyOf(new ClusterCertificates(cluster).trusted());
        search(problems, distrusting, LOG_TIMEOUT, HostFact.Kind.UNKNOWN, layout -> outdated(layout.node(), trusted));
    }

    /** @param unknown what is reported for a member on which {@code search} fails */
    private void search(
            Map<String, List<HostFact>> problems,
            List<NodeLayout> members,
            Duration timeout,
            HostFact.Kind unknown,
            ParallelWork.Work<NodeLayout, List<HostFact>> search)
            throws InterruptedException {
        HostAnswers.await(members, working, timeout, search)
                .forEach((name, answer) -> add(
                        problems,
                        name,
                        answer.value().orElseGet(() -> List.of(HostFact.of(unknown, answer.problem())))));
    }

    /** etcd starts without its disk, and creates an empty store in the directory below the mount point. */
    private List<HostFact> disks(NodeLayout layout) throws InterruptedException {
        List<HostFact> hiding = StorageProblem.of(layout.node()).stream()
                .filter(StorageProblem::hidesData)
                .map(StorageProblem::fact)
                .toList();
        return hiding.isEmpty() ? mountedAgain(layout.host(), missingDisks.awaitedOn(layout.name())) : hiding;
    }

    /** Nothing unless all of {@code awaited} are mounted. */
    static List<HostFact> mountedAgain(Host host, List<Path> awaited) throws InterruptedException {
        for (Path disk : awaited) {
            if (!new HostQueries(host).isMountPoint(disk)) {
                return List.of();
            }
        }
        return awaited.stream()
                .map(disk -> HostFact.of(HostFact.Kind.DISK_MOUNTED, disk + " is mounted again"))
                .toList();
    }

    static List<HostFact> ofAdoptedUnit(NodeLayout layout) throws InterruptedException {
        Optional<MemberTexts> texts = RunEvidence.isAdopted(layout.spec())
                ? layout.runtime().definitions().texts(layout)
                : Optional.empty();
        if (texts.isEmpty()) {
            return List.of();
        }
        Node node = layout.node();
        node.host().survey(List.of(() -> ChangesSinceServing.of(node, texts.get()), () -> StopReasons.of(node)));
        List<HostFact> problems = new ArrayList<>(ChangesSinceServing.of(node, texts.get()));
        problems.addAll(StopReasons.of(node));
        if (node.state() == ServiceStatus.State.DEAD) {
            texts.get()
                    .settings(node.programs().version())
                    .worstFaults()
                    .forEach(fault -> problems.add(HostFact.of(HostFact.Kind.UNUSUAL, "in its files: " + fault)));
        }
        return problems;
    }

    /** etcd reads its certificates for each connection, but its CA only once, so a check of the files finds nothing wrong. */
    static List<HostFact> outdated(Node node, List<Path> trusted) throws InterruptedException {
        return node.services().changedSinceStart(node.service(), node.program().etcd(), trusted).stream()
                .filter(trusted::contains)
                .map(file -> HostFact.of("changed-authority", file))
                .toList();
    }

    /** Such a member probably serves, so the errors of its last start explain nothing. */
    private static boolean isSpared(HostReply<HostEvidence> host) {
        return host.value()
                .flatMap(HostEvidence::unread)
                .filter(why -> why.refusal() == Refusal.VOLUME_IN_USE)
                .isPresent();
    }

    /** What the runtime can add about a cluster that answers. No verdict depends on its absence. */
    private static List<HostFact> ofCluster(List<NodeLayout> all, EndpointAnswers endpoints)
            throws InterruptedException {
        NodeLayout first = all.getFirst();
        try {
            if (endpoints
                            .together()
                            .flatMap(ProbeResult::refusal)
                            .or(endpoints.serving()::refusal)
                            .isPresent()
                    || endpoints.serving().hashes().allRefused()) {
                return first
                        .runtime()
                        .lifeCycle()
                        .rootLogin(first.spec())
                        .map(how -> HostFact.relayed(HostFact.Kind.ROOT_LOGIN, "", how))
                        .stream()
                        .toList();
            }
            return all.size() == 1 && endpoints.quorum() ? ofVolume(first.node()) : List.of();
        } catch (OperatorException _) {
            return List.of();
        }
    }

    private static List<HostFact> ofVolume(Node only) throws InterruptedException {
        try {
            return only.runtime().data().replacedVolume(only).stream().toList();
        } catch (OperatorException e) {
            return List.of(HostFact.of(HostFact.Kind.VOLUME_UNKNOWN, e.failure().what()));
        }
    }

    /**
     * An empty log proves nothing, because etcd may be writing to a file.
     *
     * @param problems receives the reason if the log of a member that is down cannot be read
     */
    private Map<String, RecentErrors> logs(
            Map<String, List<HostFact>> problems, List<NodeLayout> down, List<NodeLayout> answering)
            throws InterruptedException {
        Map<String, RecentErrors> logs = new HashMap<>();
        List<String> failing = down.stream().map(NodeLayout::name).toList();
        Map<String, HostReply<List<String>>> tails =
                HostAnswers.await(answering, working, LOG_TIMEOUT, RunProbe::logTail);
        tails.forEach((name, answer) -> {
            List<String> log = answer.value().orElse(List.of());
            if (!log.isEmpty()) {
                logs.put(
                        name,
                        failing.contains(name)
                                ? RecentErrors.ofFailing(log, clock.instant())
                                : RecentErrors.ofServing(log, clock.instant()));
            } else if (answer.failure().isPresent() && failing.contains(name)) {
                String why = "its log could not be read: " + answer.problem();
                add(problems, name, List.of(HostFact.of(HostFact.Kind.UNKNOWN, why)));
            }
        });
        if (down.isEmpty()) {
            search(
                    problems,
                    answering,
                    LOG_TIMEOUT,
                    HostFact.Kind.UNKNOWN,
                    layout -> mayReturn(
                            layout,
                            Optional.ofNullable(tails.get(layout.name()))
                                    .flatMap(HostReply::value)
                                    .orElse(List.of())));
        }
        return logs;
    }

    /** The faults in the log of a member that serves again, whose causes may still be there. */
    private static List<HostFact> mayReturn(NodeLayout layout, List<String> log) throws InterruptedException {
        List<HostFact> facts = new ArrayList<>(StopReasons.atNextBoot(layout, log));
        if (log.stream().anyMatch(QUOTA_REACHED.asPredicate())) {
            facts.add(HostFact.of("was-full"));
        }
        return facts;
    }

    private static List<String> logTail(NodeLayout layout) throws InterruptedException {
        return layout.node().services().logTail(layout.node().service(), RecentErrors.LINES);
    }

    private static List<HostFact> problems(Node node, HostReply<HostEvidence> host) throws InterruptedException {
        List<HostFact> problems = new ArrayList<>(node.runtime().lifeCycle().runProblems(node));
        if (host.failure().filter(why -> why.refusal() == Refusal.NO_NODE).isPresent()) {
            if (problems.stream().noneMatch(problem -> problem.kind() == HostFact.Kind.DATA_OUT_OF_REACH)) {
                problems.add(HostFact.of("no-node"));
            }
            return problems;
        }
        Optional<ImageScript> script = node.runtime().lifeCycle().imageScript(node);
        if (script.isPresent() && script.get().waitsWithoutEtcd()) {
            problems.add(HostFact.of(
                    HostFact.Kind.HUNG, "Bitnami's start-up script is running in its container, but etcd is not"));
        }
        return problems;
    }
}
