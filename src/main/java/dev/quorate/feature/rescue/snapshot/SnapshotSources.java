package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.ProbeTimeouts;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the best members to take a snapshot from.
 *
 * @param timeouts the dial timeout limits the first query of all members; if none responds, they are queried again until
 *     the command timeout
 */
record SnapshotSources(EtcdClient client, Timeouts timeouts) {

    /** Extra time after the dial timeout, in which the reason arrives why a member cannot be reached. */
    private static final Duration TO_SAY_WHY = Duration.ofSeconds(1);

    /**
     * The members that respond, best first.
     *
     * @param note receives a message for each member that does not respond
     * @throws OperatorException if no member responds
     */
    List<SnapshotSource> answering(Consumer<String> note) throws InterruptedException {
        List<Reply<EndpointStatus>> replies = replies();
        List<Reply<EndpointStatus>> answers = answered(replies);
        if (answers.isEmpty()) {
            throw new OperatorException(replies.getFirst().failure().orElseThrow());
        }
        for (Reply<EndpointStatus> reply : replies) {
            reply.failure().ifPresent(failure -> note.accept("skipping " + reply.endpoint() + ": " + failure.what()));
        }
        return SnapshotSource.ranked(consistent(sources(answers, note), note));
    }

    /** Leaves out members whose data differs from that of the majority. Without a majority, any snapshot is better than none. */
    private List<SnapshotSource> consistent(List<SnapshotSource> sources, Consumer<String> note)
            throws InterruptedException {
        Map<Endpoint, EndpointStatus> members = new LinkedHashMap<>();
        sources.forEach(source -> members.put(source.endpoint(), source.status()));
        return switch (MemberHashes.of(client, members, timeouts.command()).verdict()) {
            case HashVerdict.Same _ -> sources;
            case HashVerdict.NotCompared unknown -> {
                note.accept("could not compare the data of " + unknown.text());
                yield sources;
            }
            case HashVerdict.Different(long revision, List<Endpoint> outvoted) -> {
                outvoted.forEach(endpoint ->
                        note.accept("skipping " + endpoint + ": its data differs from that of the majority"));
                note.accept("warning: the members have different data at revision " + revision + "; run recover");
                yield sources.stream()
                        .filter(source -> !outvoted.contains(source.endpoint()))
                        .toList();
            }
        };
    }

    private List<Reply<EndpointStatus>> replies() throws InterruptedException {
        Function<Endpoint, EndpointStatus> call =
                endpoint -> client.maintenance().status(endpoint);
        Duration first = timeouts.dial().plus(TO_SAY_WHY);
        List<Reply<EndpointStatus>> replies = EndpointQuery.ask(client.endpoints(), first, call);
        Duration left = timeouts.command().minus(first);
        if (!answered(replies).isEmpty() || !left.isPositive()) {
            return replies;
        }
        List<Endpoint> slow = EndpointQuery.slowButReachable(client, replies);
        return EndpointQuery.updated(replies, first, EndpointQuery.ask(slow, left, call));
    }

    private static List<Reply<EndpointStatus>> answered(List<Reply<EndpointStatus>> replies) {
        return replies.stream().filter(reply -> reply.value().isPresent()).toList();
    }

    /** Leaves out endpoints that do not belong to the cluster of the majority. */
    private List<SnapshotSource> sources(List<Reply<EndpointStatus>> answers, Consumer<String> note)
            throws InterruptedException {
        List<Endpoint> foreign = foreign(answers);
        foreign.forEach(endpoint ->
                note.accept("warning: skipping " + endpoint + ": it is not a member of this cluster; run recover"));
        List<Reply<EndpointStatus>> own = answers.stream()
                .filter(reply -> !foreign.contains(reply.endpoint()))
                .toList();
        if (own.isEmpty()) {
            throw undecided();
        }
        try (var alarmed = client.ask(this::alarmed)) {
            return sources(own, names(own.getFirst().endpoint()), alarmed.get());
        }
    }

    private static List<SnapshotSource> sources(
            List<Reply<EndpointStatus>> own, Map<Long, String> names, Set<Long> alarmed) {
        return own.stream()
                .flatMap(reply -> reply.value().stream().map(status -> {
                    long id = status.header().memberId();
                    return new SnapshotSource(
                            reply.endpoint(), names.getOrDefault(id, ""), status, alarmed.contains(id));
                }))
                .toList();
    }

    /** Endpoints that agree on the cluster's ID and on its leader need no further check. */
    private List<Endpoint> foreign(List<Reply<EndpointStatus>> answers) throws InterruptedException {
        long views = answers.stream()
                .flatMap(reply -> reply.value().stream())
                .map(status -> List.of(status.header().clusterId(), status.leader()))
                .distinct()
                .count();
        if (views == 1) {
            return List.of();
        }
        if (ClusterProbe.probe(client, ProbeTimeouts.within(timeouts)) instanceof ClusterState state) {
            return state.foreign();
        }
        if (answers.stream()
                        .flatMap(reply -> reply.value().stream())
                        .map(status -> status.header().clusterId())
                        .distinct()
                        .count()
                > 1) {
            throw undecided();
        }
        return List.of();
    }

    private static OperatorException undecided() {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "the endpoints belong to different clusters, and the cluster of the majority is not responding",
                Hint.diagnose("run recover").plus(", or ", "choose one member with --endpoints"));
    }

    /** Errors are ignored, because a snapshot is needed most when something is wrong. */
    private Map<Long, String> names(Endpoint endpoint) {
        try {
            return client.at(endpoint).membership().list(false).members().stream()
                    .collect(Collectors.toMap(Member::id, Member::name, (first, _) -> first));
        } catch (OperatorException e) {
            return Map.of();
        }
    }

    private Set<Long> alarmed() {
        try {
            return client.maintenance().alarms().alarms().stream()
                    .map(Alarm::memberId)
                    .collect(Collectors.toSet());
        } catch (OperatorException e) {
            return Set.of(); // The members are then tried without regard to their alarms.
        }
    }
}
