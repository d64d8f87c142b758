package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Observations;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.FairStopwatch;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a cluster: gets the member list from the first endpoint that returns it, then queries all members at once. The
 * session's endpoints are queried too, because the addresses that members advertise may not be reachable from here.
 */
public final class ClusterProbe {

    /**
     * By name, because people look for a member by its name. Members that have never started have none and come last.
     */
    private static final Comparator<Member> BY_NAME = Comparator.comparing(Member::started)
            .reversed()
            .thenComparing(Member::name)
            .thenComparing(Member::id, Long::compareUnsigned);

    /** How many times as long as the first answer the other members may take: they still have to be connected to. */
    private static final int SLOWER = 2;

    /**
     * The first version that asks a quorum for the member list on request. Older members always answer from their own
     * data.
     */
    private static final EtcdVersion FIRST_THAT_ASKS = new EtcdVersion(3, 5, 0);

    /** With etcd's default timeout, a round takes up to 2 s, and a second one is needed if the votes are split. */
    private static final Duration MAX_ELECTION_TIME = Duration.ofSeconds(5);

    /** A new leader sends its first heartbeat at once, and then ten times a second. */
    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(1);

    /** The allowance for the distance is ten round trips, and a status that is asked for early gets two. */
    private static final int EARLY_SHARE = 5;

    private final EtcdClient client;
    private final ProbeTimeouts time;
    private final FairStopwatch watch = FairStopwatch.start();
    private final Map<Endpoint, Reply<EndpointStatus>> answered = new HashMap<>();

    /**
     * One of the clusters that the session's endpoints belong to.
     *
     * @param retired whether a recovery has replaced it
     */
    private record Side(ClusterState state, boolean retired) {

        static final Comparator<Side> BY_SUPPORT = Comparator.comparing((Side side) -> !side.retired)
                .thenComparingLong(Side::answeringVoters)
                .thenComparingInt(side -> side.state.votes().voters())
                .thenComparingLong(side -> side.state.leaderRevision().orElse(0L))
                .thenComparing(side -> side.state.foreign().toString());

        /** A member that was forced into a cluster of its own keeps its IDs, and is still listed by the others. */
        long answeringVoters() {
            return state.members().stream()
                    .filter(member -> member.votes() && member.status().isPresent())
                    .filter(member ->
                            member.endpoint().filter(state.foreign()::contains).isEmpty())
                    .count();
        }
    }

    private ClusterProbe(EtcdClient client, ProbeTimeouts time) {
        this.client = client;
        this.time = time;
    }

    /** @param deadline for the whole check; members that have not answered by then are reported as unreachable */
    public static ProbeResult probe(EtcdClient client, Duration deadline) throws InterruptedException {
        return probe(client, ProbeTimeouts.of(deadline));
    }

    /** Checks a cluster, and waits longer for slow members than for dead ones. */
    public static ProbeResult probe(EtcdClient client, ProbeTimeouts time) throws InterruptedException {
        Pending.Work<ProbeResult> probe = () -> throughTunnels(client, time);
        Optional<Observations> seen = client.observations();
        return seen.isPresent() ? seen.get().once(time, ProbeResult.class, probe) : probe.run();
    }

    /** The time that it took to open a tunnel again says nothing about the member behind it. */
    private static ProbeResult throughTunnels(EtcdClient client, ProbeTimeouts time) throws InterruptedException {
        long start = System.nanoTime();
        ProbeResult found = new ClusterProbe(client, time).probe();
        boolean complete = found instanceof ClusterState state
                && state.members().stream().allMatch(member -> member.status().isPresent());
        return !complete && client.tunnelOpenedAfter(start) ? new ClusterProbe(client, time).probe() : found;
    }

    /** Like {@link #probe}, but gives members up to five seconds to end an election, which is not a fault. */
    public static ProbeResult afterElection(EtcdClient client, ProbeTimeouts time, Sleeper sleeper)
            throws InterruptedException {
        long start = System.nanoTime();
        ProbeResult found = probe(client, time);
        long first = System.nanoTime();
        while (found instanceof ClusterState state
                && (state.electing()
                        ? System.nanoTime() - start < MAX_ELECTION_TIME.toNanos()
                        : lacksHeartbeat(state) && System.nanoTime() - first < FIRST_HEARTBEAT.toNanos())) {
            sleeper.sleep(MAX_ELECTION_TIME.dividedBy(20));
            found = new ClusterProbe(client, time).probe();
            first = state.electing() ? System.nanoTime() : first;
        }
        return found;
    }

    /** The members do not learn the result of an election at the same moment. */
    private static boolean lacksHeartbeat(ClusterState state) {
        return state.quorum() && state.members().stream().anyMatch(member -> member.role() == Role.LEADERLESS);
    }

    /**
     * Checks all that the endpoints can show of the health of a cluster, for {@code status}, {@code doctor} and {@code recover}.
     */
    public static ProbeResult forDiagnosis(EtcdClient client, Timeouts timeouts) throws InterruptedException {
        ProbeResult probed = afterElection(client, ProbeTimeouts.within(timeouts), Sleeper.real());
        if (!(probed instanceof ClusterState first)) {
            return withVotes(withWrites(probed, client, timeouts), client, timeouts);
        }
        try (var counted = client.ask(() -> RaftMembership.addTo(first, client, timeouts.dial()))) {
            ProbeResult tried = withWrites(first, client, timeouts);
            if (tried instanceof ClusterState state && state.members().equals(first.members())) {
                List<MemberState> members = counted.get().members();
                return state.withMembers(member -> members.get(first.members().indexOf(member)));
            }
            return withVotes(tried, client, timeouts);
        }
    }

    private static ProbeResult withWrites(ProbeResult probed, EtcdClient client, Timeouts timeouts)
            throws InterruptedException {
        Optional<ProbeResult> tried = WriteProbe.addTo(withSilentMembers(probed, client, timeouts), client);
        if (tried.isPresent()) {
            return tried.get();
        }
        ProbeResult again = new ClusterProbe(client, ProbeTimeouts.within(timeouts)).probe();
        ProbeResult heard = withSilentMembers(again, client, timeouts);
        return WriteProbe.addTo(heard, client).orElse(heard);
    }

    private static ProbeResult withVotes(ProbeResult result, EtcdClient client, Timeouts timeouts)
            throws InterruptedException {
        return result instanceof ClusterState state ? RaftMembership.addTo(state, client, timeouts.dial()) : result;
    }

    /** Where the members may be that run, but have not answered. A loopback URL does not say which endpoint is theirs. */
    private static List<Endpoint> hidden(ClusterState state, EtcdClient client) {
        return state.members().stream()
                .filter(state::hides)
                .flatMap(member -> member.endpoint().stream())
                .flatMap(url -> LoopbackRule.isLocal(url) ? client.endpoints().stream() : Stream.of(url))
                .toList();
    }

    /** A member that has not answered may be slow, or hidden from this machine. */
    private static ProbeResult withSilentMembers(ProbeResult probed, EtcdClient client, Timeouts timeouts)
            throws InterruptedException {
        ProbeResult seen = PeerTraffic.addTo(probed, client, timeouts.dial());
        if (seen instanceof ClusterState state && client.fallback().search(hidden(state, client))) {
            seen = PeerTraffic.addTo(throughTunnels(client, ProbeTimeouts.within(timeouts)), client, timeouts.dial());
        }
        Duration longer = timeouts.dial().plus(timeouts.command());
        if (seen instanceof ClusterState state && SlowCommits.mayHideMembers(state, client, longer)) {

            return PeerTraffic.addTo(
                    new ClusterProbe(client, ProbeTimeouts.of(longer)).probe(), client, timeouts.dial());
        }
        return seen;
    }

    /**
     * Checks a cluster for an operator who waits for the result.
     *
     * @throws OperatorException if no member reports the state of the cluster
     */
    public static ClusterState require(EtcdClient client, Timeouts timeouts) throws InterruptedException {
        ProbeResult probed = probe(client, ProbeTimeouts.within(timeouts));
        probed.refusal().ifPresent(failure -> {
            throw new OperatorException(failure);
        });
        return switch (probed) {
            case ClusterState state -> state;
            case ProbeResult.Nothing _ ->
                throw OperatorException.of(
                        ExitCode.BAD_CONNECTION, "no endpoint is responding", "run status to see why");
        };
    }

    private ProbeResult probe() throws InterruptedException {
        // Far away, it saves a round trip to ask for the statuses together with the list. This is known only once
        // connected.
        Duration soon = client.distanceAllowance().dividedBy(EARLY_SHARE);
        try (Pending<List<Reply<EndpointStatus>>> early = Pending.of(
                !soon.isZero(),
                () -> EndpointQuery.ask(soon.isZero() ? List.of() : likelyPlaces(), soon, this::status))) {
            List<Reply<MemberList>> lists = lists();
            remember(early.get().stream()
                    .filter(reply -> reply.value().isPresent())
                    .toList());
            return probe(lists);
        }
    }

    /** Before the list is known. An answer is used only if its endpoint turns out to be one of the {@link #places}. */
    private List<Endpoint> likelyPlaces() {
        return Stream.concat(places(List.of()).stream(), client.connected().stream())
                .distinct()
                .toList();
    }

    private void remember(List<Reply<EndpointStatus>> replies) {
        replies.forEach(reply -> answered.put(reply.endpoint(), reply));
    }

    private EndpointStatus status(Endpoint endpoint) {
        return client.maintenance().status(endpoint);
    }

    private ProbeResult probe(List<Reply<MemberList>> lists) throws InterruptedException {
        Optional<MemberList> members =
                lists.isEmpty() ? Optional.empty() : lists.getLast().value();
        if (members.isEmpty()) {
            return new ProbeResult.Nothing(inOrder(lists));
        }
        Side first = withNames(side(lists.getLast().endpoint(), members.get()));
        ClusterState state = first.state().foreign().isEmpty() ? first.state() : majority(first);
        client.avoid(state.foreign());
        return state;
    }

    private Side side(Endpoint endpoint, MemberList list) throws InterruptedException {
        ClusterState state = probe(list);
        return new Side(state, !state.foreign().isEmpty() && client.isRetired(endpoint, list.header()));
    }

    /** A member that answers has started. A list that lacks its name is out of date, as after an upgrade to 3.6 with an old database. If that member gives no list, {@link ClusterState#hasStaleList} says so. */
    private Side withNames(Side seen) throws InterruptedException {
        if (!seen.state().hasStaleList()) {
            return seen;
        }
        List<Endpoint> nameless = seen.state().members().stream()
                .filter(MemberState::isMislisted)
                .flatMap(member -> member.endpoint().stream())
                .toList();
        Reply<MemberList> own =
                EndpointQuery.untilFirst(nameless, time.silent(), this::list).getLast();
        return own.value().isPresent() ? side(own.endpoint(), own.value().get()) : seen;
    }

    /** In a split, every side is checked, so that the result does not depend on which endpoint has answered first. */
    private ClusterState majority(Side first) throws InterruptedException {
        List<Side> sides = new ArrayList<>(List.of(first));
        List<Endpoint> left = new ArrayList<>(first.state().foreign());
        while (!left.isEmpty()) {
            Reply<MemberList> reply =
                    EndpointQuery.untilFirst(left, time.silent(), this::list).getLast();
            if (reply.value().isEmpty()) {
                break;
            }
            sides.add(new ClusterProbe(client, time)
                    .side(reply.endpoint(), reply.value().get()));
            left.remove(reply.endpoint());
            left.retainAll(sides.getLast().state().foreign());
        }
        return Collections.max(sides, Side.BY_SUPPORT).state();
    }

    private MemberList list(Endpoint endpoint) {
        return client.at(endpoint).membership().list(false);
    }

    /** The replies in the order of the session's endpoints, whichever failed first. */
    private List<Reply<?>> inOrder(List<Reply<MemberList>> lists) {
        List<Endpoint> endpoints = client.endpoints();
        return lists.stream()
                .sorted(Comparator.comparingInt(reply -> endpoints.indexOf(reply.endpoint())))
                .<Reply<?>>map(reply -> reply)
                .toList();
    }

    /**
     * Asks the endpoints for the member list. The reply that succeeded is the last one. A single call gives up long
     * before the whole time is over, so endpoints on an overloaded machine are asked again.
     */
    private List<Reply<MemberList>> lists() throws InterruptedException {
        List<Reply<MemberList>> lists = EndpointQuery.untilFirst(client.endpoints(), left(time.silent()), this::list);
        while (!lists.isEmpty() && lists.getLast().value().isEmpty()) {
            List<Endpoint> slow = EndpointQuery.slowButReachable(client, lists);
            Duration waited = spent();
            if (slow.isEmpty() || left(time.whole()).isZero()) {
                return lists;
            }
            lists = EndpointQuery.updated(
                    lists, waited, EndpointQuery.untilFirst(slow, left(time.whole()), this::list));
        }
        return lists;
    }

    private ClusterState probe(MemberList list) throws InterruptedException {
        Duration standard = spent();
        List<Reply<EndpointStatus>> replies = statuses(places(list.members()), standard);
        boolean proxies = !list.members().isEmpty() && list.members().stream().allMatch(MemberState::isProxy);
        List<MemberState> members = proxies
                ? proxies(replies)
                : list.members().stream()
                        .sorted(BY_NAME)
                        .map(member ->
                                StatusReplies.stateOf(member, list.header().clusterId(), replies))
                        .toList();
        long clusterId = members.stream()
                .flatMap(member -> member.status().stream())
                .map(status -> status.header().clusterId())
                .findFirst()
                .orElse(list.header().clusterId());
        List<Endpoint> foreign =
                new ForeignEndpoints(client, list, atLeast(standard, left(time.listening()))).among(replies, clusterId);
        ClusterState seen = new ClusterState(clusterId, members, Optional.empty(), foreign);
        if (seen.votes().present()) {
            return seen;
        }
        return new ClusterState(clusterId, members, decides(members, standard), seen.foreign());
    }

    /** The session's endpoints that answer, else the first. A proxy passes a request for the status on to a member. */
    private List<MemberState> proxies(List<Reply<EndpointStatus>> replies) {
        List<Reply<EndpointStatus>> answers = replies.stream()
                .filter(reply -> client.endpoints().contains(reply.endpoint())
                        && reply.value().isPresent())
                .toList();
        return (answers.isEmpty() ? replies.subList(0, 1) : answers)
                .stream()
                        .map(reply -> new MemberState(
                                new Member(
                                        0,
                                        reply.endpoint().authority(),
                                        List.of(),
                                        List.of(reply.endpoint().text()),
                                        false),
                                Optional.of(reply.endpoint()),
                                reply.value(),
                                reply.failure(),
                                reply.took()))
                        .toList();
    }

    private List<Reply<EndpointStatus>> statuses(List<Endpoint> places, Duration standard) throws InterruptedException {
        long asked = System.nanoTime();
        List<Endpoint> open =
                places.stream().filter(place -> !answered.containsKey(place)).toList();
        remember(EndpointQuery.ask(open, atLeast(standard, left(time.silent())), this::status));
        List<Reply<EndpointStatus>> replies = places.stream().map(answered::get).toList();
        Duration waited = Duration.ofNanos(System.nanoTime() - asked);
        Duration slow = standard.multipliedBy(SLOWER).minus(waited);
        Duration more = atLeast(slow.isNegative() ? Duration.ZERO : slow, left(time.listening()));
        if (more.isZero()) {
            return replies;
        }
        return EndpointQuery.updated(
                replies,
                waited,
                EndpointQuery.ask(EndpointQuery.slowButListening(client, replies), more, this::status));
    }

    /** The session's endpoints and the members' own, each address once. */
    private List<Endpoint> places(List<Member> members) {
        Map<String, Endpoint> places = new LinkedHashMap<>();
        client.endpoints().forEach(endpoint -> places.putIfAbsent(endpoint.authority(), endpoint));
        for (Member member : members) {
            member.clientUrls().stream().map(Endpoint::new).forEach(url -> places.putIfAbsent(url.authority(), url));
        }
        return List.copyOf(places.values());
    }

    /** Whether the cluster has a quorum although too few healthy voters are seen from here: a read that needs one proves it. */
    private Optional<Boolean> decides(List<MemberState> members, Duration standard) throws InterruptedException {
        Map<Endpoint, EndpointStatus> able = new LinkedHashMap<>();
        members.stream()
                .filter(MemberState::healthy)
                .forEach(state ->
                        able.put(state.endpoint().orElseThrow(), state.status().orElseThrow()));
        if (able.isEmpty()) {
            return Optional.empty();
        }
        List<Reply<ResponseHeader>> replies = EndpointQuery.untilFirst(
                List.copyOf(able.keySet()),
                atLeast(standard, left(time.silent())),
                endpoint -> readWithQuorum(client.at(endpoint), Objects.requireNonNull(able.get(endpoint))));
        return Optional.of(replies.getLast().value().isPresent());
    }

    /** Before etcd 3.5 only a key can be read in this way. The permission to read it is checked after the quorum has answered. */
    private static ResponseHeader readWithQuorum(EtcdClient member, EndpointStatus status) {
        if (EtcdVersion.parse(status.version())
                .filter(version -> version.atLeast(FIRST_THAT_ASKS))
                .isPresent()) {
            return member.membership().list(true).header();
        }
        try {
            return member.keys().range(RangeRequest.HEALTH).header();
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.NOT_PERMITTED || e.failure().refusal() == Refusal.NOT_LOGGED_IN) {
                return status.header();
            }
            throw e;
        }
    }

    private Duration atLeast(Duration standard, Duration left) {
        Duration longer = standard.compareTo(left) > 0 ? standard : left;
        Duration all = left(time.whole());
        return longer.compareTo(all) > 0 ? all : longer;
    }

    /** What is left of {@code allowed}, counted from the start of the check. */
    private Duration left(Duration allowed) {
        Duration left = allowed.plus(client.distanceAllowance()).minus(spent());
        return left.isNegative() ? Duration.ZERO : left;
    }

    private Duration spent() {
        return watch.elapsed();
    }
}
