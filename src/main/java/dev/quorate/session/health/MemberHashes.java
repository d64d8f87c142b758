package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The hashes of the members' key history at one revision, and the members that could not be compared.
 *
 * @param hashes of the members whose hashes are comparable, each member once
 */
public record MemberHashes(
        long revision, Map<Endpoint, Integer> hashes, RevisionGap gap, List<UncomparedMember> uncompared) {

    /** No member was asked. */
    public static final MemberHashes NONE = new MemberHashes(
            0,
            Map.of(),
            RevisionGap.NONE,
            List.of(new UncomparedMember("the members", UncomparedMember.Reason.NOT_ASKED, "not queried")));

    public MemberHashes {
        uncompared = List.copyOf(uncompared);
    }

    /**
     * Asks the members for their hash at the newest revision that all of them have. Each member reads its whole database for
     * this, so the deadline grows with the size of the database. The command timeout of {@code client} does not apply.
     *
     * @param atLeast how long to wait even for a small database
     */
    public static MemberHashes of(EtcdClient client, List<MemberState> members, Duration atLeast)
            throws InterruptedException {
        HashQuery query = new HashQuery(client);
        members.forEach(query::add);
        return query.run(atLeast);
    }

    /** Like {@link #of(EtcdClient, List, Duration)}, for members that are known only by their endpoints. */
    public static MemberHashes of(EtcdClient client, Map<Endpoint, EndpointStatus> members, Duration atLeast)
            throws InterruptedException {
        HashQuery query = new HashQuery(client);
        members.forEach((endpoint, status) -> query.add(endpoint.text(), endpoint, status));
        return query.run(atLeast);
    }

    public HashVerdict verdict() {
        if (differ()) {
            return new HashVerdict.Different(differingRevision(), outvoted());
        }
        return uncompared.isEmpty() ? new HashVerdict.Same() : new HashVerdict.NotCompared(uncompared);
    }

    /** Whether any two members have different data. */
    private boolean differ() {
        return gap.exists() || hashes.values().stream().distinct().count() > 1;
    }

    /** A revision at which the members {@link #differ}, if they do. */
    private long differingRevision() {
        return gap.exists() ? gap.newest() : revision;
    }

    /** The members whose data differs from that of the majority; empty if there is no majority, or if it lacks writes. */
    private List<Endpoint> outvoted() {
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
                            ", ",
                            "these members have caught up with the leader, but do not have revision " + gap.newest()
                                    + ": ",
                            ""));
        }
        return members.stream()
                .flatMap(member -> member
                        .endpoint()
                        .filter(hashes::containsKey)
                        .map(endpoint -> member.name() + " "
                                + Integer.toUnsignedString(Objects.requireNonNull(hashes.get(endpoint)))
                                + (outvoted().contains(endpoint) ? " (differs)" : ""))
                        .stream())
                .collect(Collectors.joining(", ", "hashes at revision " + revision + ": ", ""));
    }

    /** Only root gets a hash, so another login cannot help if one member has reported its own. */
    public boolean allRefused() {
        return hashes.isEmpty()
                && uncompared.stream().anyMatch(each -> each.reason() == UncomparedMember.Reason.FAILED);
    }
}
