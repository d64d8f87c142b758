package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.load.ClientPaths;
import dev.quorate.diagnosis.load.HostLoad;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.MemberLoad;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.load.SlowLog;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the {@link LoadEvidence}. A cluster without signs of strain is not sampled.
 *
 * @param layouts the members whose hosts answer
 */
record LoadProbe(EtcdClient client, EtcdSettings settings, List<NodeLayout> layouts, Clock clock) {

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration HOST_TIMEOUT = Duration.ofSeconds(20);
    private static final int LOG_LINES = 2000;
    private static final long DEFAULT_ELECTION_TIMEOUT = 1000;

    /** A member, or an endpoint if none has listed the members. */
    private record Target(String name, Endpoint endpoint, boolean silent) {}

    private record Reading(Metrics metrics, long time) {}

    private record OnHost(Optional<HostLoad> load, SlowLog log, String problem) {}

    /**
     * @param known what the diagnosis has read already, by member
     * @param starved whether a host has shown that etcd waits for a CPU, which no metric does
     */
    LoadEvidence of(Optional<ClusterState> state, List<PathTrial> tried, Map<String, Traffic> known, boolean starved)
            throws InterruptedException {
        List<PathTrial> paths =
                state.isPresent() ? new ClientPaths(client, settings, state.get()).confirm(tried) : tried;
        boolean hangs = state.filter(ClusterState::writesHang).isPresent();
        boolean strained = hangs
                || starved
                || paths.stream().anyMatch(PathTrial::slow)
                || known.values().stream().anyMatch(Traffic::strained);
        if (!strained && !known.isEmpty()) {
            return new LoadEvidence(paths, List.of());
        }
        // A member that does not answer must not hold up the diagnosis of a cluster that does.
        boolean brief = !strained && state.filter(ClusterState::quorum).isPresent();
        Map<Target, Reading> first =
                read(targets(state), brief ? settings.timeouts().dial() : fullTimeout());
        if (!strained && first.entrySet().stream().noneMatch(each -> isStrained(each.getKey(), each.getValue()))) {
            return new LoadEvidence(paths, List.of());
        }
        Predicate<Target> slow = target -> hangs
                || target.silent()
                || paths.stream()
                        .anyMatch(path ->
                                path.slow() && List.of("", target.name()).contains(path.member()));
        return new LoadEvidence(
                paths,
                sample(first, slow, state.map(seen -> seen.members().size()).orElse(first.size())));
    }

    private Duration fullTimeout() {
        return settings.timeouts().command().plus(client.distanceAllowance());
    }

    /** The metrics need no login and no quorum, so a member that is too busy for a request may still serve them. */
    private static boolean isStrained(Target target, Reading reading) {
        Metrics metrics = reading.metrics();
        var traffic = new Traffic(new MetricsPeriod(metrics, metrics, PERIOD));
        return (target.silent() && metrics.value("etcd_server_has_leader").orElse(0.0) > 0)
                || traffic.slowDisk()
                || traffic.sendsDatabase();
    }

    private List<Target> targets(Optional<ClusterState> state) {
        if (state.isEmpty()) {
            return client.endpoints().stream()
                    .map(endpoint -> new Target(nameOf(endpoint), endpoint, true))
                    .toList();
        }
        return state.get().members().stream()
                .flatMap(member ->
                        member
                                .endpoint()
                                .map(endpoint -> new Target(member.name(), endpoint, isSilent(member)))
                                .stream())
                .toList();
    }

    /** A refusal is an answer. */
    private static boolean isSilent(MemberState member) {
        return member.status().isEmpty()
                && member.failure()
                        .filter(failure -> failure.refusal().isAboutLogin())
                        .isEmpty();
    }

    private String nameOf(Endpoint endpoint) {
        return layouts.stream()
                .filter(layout -> Stream.of(new MemberUrls(layout.spec())
                                .advertiseClients(layout.member())
                                .split(","))
                        .anyMatch(url -> new Endpoint(url).authority().equals(endpoint.authority())))
                .map(NodeLayout::name)
                .findFirst()
                .orElse(endpoint.authority());
    }

    private Map<Target, Reading> read(List<Target> targets, Duration timeout) throws InterruptedException {
        List<Reply<Reading>> replies =
                EndpointQuery.ask(targets.stream().map(Target::endpoint).toList(), timeout, endpoint -> {
                    String page = client.metrics(endpoint);
                    long time = System.nanoTime();
                    return new Reading(Metrics.parse(page), time);
                });
        Map<Target, Reading> readings = new LinkedHashMap<>();
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            replies.get(i).value().ifPresent(reading -> readings.put(target, reading));
        }
        return readings;
    }

    private List<MemberLoad> sample(Map<Target, Reading> first, Predicate<Target> slow, int members)
            throws InterruptedException {
        if (first.isEmpty()) {
            return List.of();
        }
        List<String> names = first.keySet().stream().map(Target::name).toList();
        List<NodeLayout> hosts =
                layouts.stream().filter(layout -> names.contains(layout.name())).toList();
        try (var asked = HostAnswers.ask(hosts, clock, this::onHost)) {
            Sleeper.real().sleep(PERIOD);
            Map<Target, Reading> second = read(List.copyOf(first.keySet()), fullTimeout());
            Map<String, HostReply<OnHost>> answers = asked.within(HOST_TIMEOUT);
            List<MemberLoad> loads = new ArrayList<>();
            second.forEach((target, after) -> {
                Reading before = Objects.requireNonNull(first.get(target));
                var period = new MetricsPeriod(
                        before.metrics(), after.metrics(), Duration.ofNanos(after.time() - before.time()));
                Optional<HostReply<OnHost>> answer = Optional.ofNullable(answers.get(target.name()));
                Optional<OnHost> host = answer.flatMap(HostReply::value);
                loads.add(new MemberLoad(
                        target.name(),
                        slow.test(target),
                        new Traffic(period),
                        host.flatMap(OnHost::load),
                        host.map(OnHost::log).orElse(SlowLog.NONE),
                        unchecked(target.name(), answer),
                        members > 1 ? Optional.of(electionTimeout(target.name())) : Optional.empty()));
            });
            return loads;
        }
    }

    private Optional<Observation> unchecked(String member, Optional<HostReply<OnHost>> answer) {
        if (answer.isEmpty()) {
            return Optional.of(Observation.skipped(
                    Subject.LOAD_ON_HOST, layouts.isEmpty() ? "" : member, "that needs access to the hosts"));
        }
        String problem =
                answer.get().value().map(OnHost::problem).orElse(answer.get().problem());
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of(Observation.unknown(Subject.LOAD_ON_HOST, member, problem));
    }

    private long electionTimeout(String member) {
        return layouts.stream()
                .filter(layout -> layout.name().equals(member))
                .flatMap(layout -> layout.node().settings().get(Setting.ELECTION_TIMEOUT).stream())
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Long::valueOf)
                .findFirst()
                .orElse(DEFAULT_ELECTION_TIMEOUT);
    }

    private OnHost onHost(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        HostReply<SlowLog> log = HostReply.of(
                layout.name(), node, at -> SlowLog.of(at.services().logTail(at.service(), LOG_LINES), clock.instant()));
        HostReply<HostLoad> load = HostReply.of(layout.name(), node, at -> HostLoad.of(at, PERIOD));
        String problem = load.failure()
                .or(log::failure)
                .map(Failure::what)
                .orElse(
                        load.value().filter(HostLoad::complete).isPresent()
                                ? ""
                                : "listing etcd's connections requires root and ss");
        return new OnHost(load.value(), log.value().orElse(SlowLog.NONE), problem);
    }
}
