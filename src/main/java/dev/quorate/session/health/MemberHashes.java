package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The hashes of the members' key history at one revision. Hashes are comparable only between members of one cluster that
 * have compacted the same revision, so the largest such group is kept.
 *
 * @param hashes of the members that can be compared, each member once
 */
public record MemberHashes(long revision, Map<Endpoint, Integer> hashes, RevisionGap gap) {

    public static final MemberHashes NONE = new MemberHashes(0, Map.of(), RevisionGap.NONE);

    /**
     * Asks the members for their hash at the newest revision that all of them have. Each reads its whole database for it.
     *
     * @param deadline members that fail or take longer are left out
     */
    public static MemberHashes of(EtcdClient client, Map<Endpoint, EndpointStatus> members, Duration deadline)
            throws InterruptedException {
        Map<Long, Endpoint> endpoints = new LinkedHashMap<>();
        members.forEach(
                (endpoint, status) -> endpoints.putIfAbsent(status.header().memberId(), endpoint));
        if (endpoints.size() < 2) {
            return NONE;
        }
        long revision = members.values().stream()
                .mapToLong(status -> status.header().revision())
                .min()
                .orElseThrow();
        List<Reply<HashKv>> replies = EndpointQuery.ask(
                List.copyOf(endpoints.values()),
                deadline,
                endpoint -> client.maintenance().hashKv(endpoint, revision));
        Map<Endpoint, EndpointStatus> distinct = new LinkedHashMap<>(members);
        distinct.keySet().retainAll(endpoints.values());
        return new MemberHashes(revision, comparable(replies), RevisionGap.of(client, distinct));
    }

    /** Like {@link #of(EtcdClient, Map, Duration)}, for those of {@code members} that are healthy. */
    public static MemberHashes of(EtcdClient client, List<MemberState> members, Duration deadline)
            throws InterruptedException {
        Map<Endpoint, EndpointStatus> statuses = new LinkedHashMap<>();
        members.stream()
                .filter(MemberState::healthy)
                .forEach(member -> statuses.put(
                        member.endpoint().orElseThrow(), member.status().orElseThrow()));
        return of(client, statuses, deadline);
    }

    private static Map<Endpoint, Integer> comparable(List<Reply<HashKv>> replies) {
        record Group(long cluster, long compacted) {}
        Map<Group, Map<Endpoint, Integer>> groups = new LinkedHashMap<>();
        for (Reply<HashKv> reply : replies) {
            reply.value()
                    .ifPresent(hash -> groups.computeIfAbsent(
                                    new Group(hash.header().clusterId(), hash.compactRevision()),
                                    _ -> new LinkedHashMap<>())
                            .put(reply.endpoint(), hash.hash()));
        }
        return groups.values().stream().max(Comparator.comparingInt(Map::size)).orElse(Map.of());
    }

    /** Whether any two members have different data. */
    public boolean differ() {
        return gap.exists() || hashes.values().stream().distinct().count() > 1;
    }

    /** A revision at which the members {@link #differ}, if they do. */
    public long differingRevision() {
        return gap.exists() ? gap.newest() : revision;
    }

    /** The members whose data differs from that of the majority; empty if there is no majority, or if it lacks writes. */
    public List<Endpoint> outvoted() {
        if (gap.exists()) {
            return gap.affectsHalf() ? List.of() : List.copyOf(gap.behind().keySet());
        }
        List<Endpoint> minority = hashes.entrySet().stream()
                .filter(member -> 2 * Collections.frequency(hashes.values(), member.getValue()) <= hashes.size())
                .map(Map.Entry::getKey)
                .toList();
        return minority.size() == hashes.size() ? List.of() : minority;
    }

    /** With the names of {@code members}: {@code hashes at revision 12: etcd1 4711, etcd2 815}. */
    public String text(List<MemberState> members) {
        if (gap.exists()) {
            return members.stream()
                    .flatMap(member ->
                            member.endpoint().map(gap.behind()::get).map(at -> member.name() + " at " + at).stream())
                    .collect(Collectors.joining(
                            ", ", "up to date with the leader, but without revision " + gap.newest() + ": ", ""));
        }
        return members.stream()
                .flatMap(
                        member -> member
                                .endpoint()
                                .map(hashes::get)
                                .map(hash -> member.name() + " " + Integer.toUnsignedString(hash))
                                .stream())
                .collect(Collectors.joining(", ", "hashes at revision " + revision + ": ", ""));
    }
}
