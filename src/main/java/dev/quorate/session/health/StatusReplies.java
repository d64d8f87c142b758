package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the reply of a member among those of all endpoints. */
final class StatusReplies {

    private StatusReplies() {}

    /** @param clusterId whoever answers for another cluster, as after a restore, is not the member that is meant */
    static MemberState stateOf(Member member, long clusterId, List<Reply<EndpointStatus>> replies) {
        List<Reply<EndpointStatus>> own = new ArrayList<>();
        for (Reply<EndpointStatus> reply : replies) {
            if (reply.value()
                    .map(EndpointStatus::header)
                    .filter(header -> header.memberId() == member.id() && header.clusterId() == clusterId)
                    .isPresent()) {
                return new MemberState(
                        member, Optional.of(reply.endpoint()), reply.value(), Optional.empty(), reply.took());
            }
            if (advertises(member, reply.endpoint())) {
                own.add(reply);
            }
        }
        own.sort(Comparator.comparing(reply -> LoopbackRule.isLocal(reply.endpoint())));
        return own.isEmpty() ? unasked(member) : silent(member, own.getFirst());
    }

    static boolean advertises(Member member, Endpoint endpoint) {
        return member.clientUrls().stream()
                .anyMatch(url -> new Endpoint(url).authority().equals(endpoint.authority()));
    }

    private static MemberState unasked(Member member) {
        Failure failure = Failure.of(
                ExitCode.BAD_CONNECTION, "the member has not joined the cluster yet, so its client URL is unknown");
        return new MemberState(member, Optional.empty(), Optional.empty(), Optional.of(failure), Duration.ZERO);
    }

    private static MemberState silent(Member member, Reply<EndpointStatus> reply) {
        Failure failure = reply.failure()
                .orElseGet(() -> Failure.of(
                        ExitCode.BAD_CONNECTION, reply.endpoint() + " is served by another member or cluster"));
        return new MemberState(
                member, Optional.of(reply.endpoint()), Optional.empty(), Optional.of(failure), reply.took());
    }
}
