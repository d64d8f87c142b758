package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Members that lack writes which another member has, although they are up to date with their leader. Hashes do not show this:
 * they are compared at a revision that all members have.
 *
 * @param newest the highest revision of any member
 * @param behind the revision of each member that lacks it
 * @param members number of members that were compared
 */
public record RevisionGap(long newest, Map<Endpoint, Long> behind, int members) {
    public static final RevisionGap NONE = new RevisionGap(0, Map.of(), 0);

    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /**
     * Tells a gap from mere lag by a linearizable read, which includes every write that any member had applied before it.
     *
     * @param members each member once
     * @param unconfirmed receives each member that has a lower revision and does not answer that read
     */
    public static RevisionGap of(
            EtcdClient client, Map<Endpoint, EndpointStatus> members, Consumer<Endpoint> unconfirmed)
            throws InterruptedException {
        ResponseHeader newest = members.values().stream()
                .map(EndpointStatus::header)
                .max(Comparator.comparingLong(ResponseHeader::revision))
                .orElseThrow();
        Predicate<ResponseHeader> older =
                header -> header.clusterId() == newest.clusterId() && header.revision() < newest.revision();
        List<Endpoint> suspects = members.entrySet().stream()
                .filter(member ->
                        member.getValue().leader() != 0 && !member.getValue().learner())
                .filter(member -> older.test(member.getValue().header()))
                .map(Map.Entry::getKey)
                .toList();
        Map<Endpoint, Long> behind = new LinkedHashMap<>();
        for (Reply<ResponseHeader> reply : EndpointQuery.ask(
                suspects,
                DEADLINE,
                endpoint ->
                        client.at(endpoint).keys().range(RangeRequest.HEALTH).header())) {
            reply.value().filter(older).ifPresent(header -> behind.put(reply.endpoint(), header.revision()));
            reply.failure().ifPresent(_ -> unconfirmed.accept(reply.endpoint()));
        }
        return new RevisionGap(newest.revision(), behind, members.size());
    }

    public boolean exists() {
        return !behind.isEmpty();
    }

    /** Whether at least half of the members are behind, so that those ahead may be the wrong ones. */
    public boolean affectsHalf() {
        return exists() && 2 * behind.size() >= members;
    }
}
