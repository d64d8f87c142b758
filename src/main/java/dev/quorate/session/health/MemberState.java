package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state of one member, as one check found it.
 *
 * @param endpoint at which it was asked; empty if it has not published a client URL yet
 * @param status its answer, if there was one
 * @param failure why it did not answer
 * @param latency of its answer
 * @param raft known only after {@link RaftMembership} was asked
 * @param alias what a diagnosis calls it if its name does not identify it; otherwise empty
 */
public record MemberState(
        Member member,
        Optional<Endpoint> endpoint,
        Optional<EndpointStatus> status,
        Optional<Failure> failure,
        Duration latency,
        RaftRole raft,
        String alias) {

    public MemberState(
            Member member,
            Optional<Endpoint> endpoint,
            Optional<EndpointStatus> status,
            Optional<Failure> failure,
            Duration latency) {
        this(member, endpoint, status, failure, latency, RaftRole.AS_LISTED, "");
    }

    MemberState with(RaftRole role) {
        return new MemberState(member, endpoint, status, failure, latency, role, alias);
    }

    /** As if the member list had {@code name} for it. */
    public MemberState named(String name) {
        return new MemberState(member.withName(name), endpoint, status, failure, latency, raft, alias);
    }

    public MemberState withAlias(String name) {
        return new MemberState(member, endpoint, status, failure, latency, raft, name);
    }

    /** For a member whose client URLs in the member list are those of another. */
    public MemberState withoutAnswerAtClientUrls() {
        if (endpoint.filter(at -> StatusReplies.advertises(member, at)).isEmpty()) {
            return this;
        }
        return new MemberState(member, Optional.empty(), Optional.empty(), Optional.empty(), latency, raft, alias);
    }

    /** Whether it answers and knows a leader. */
    public boolean healthy() {
        return status.filter(answer -> answer.leader() != 0).isPresent();
    }

    /** {@code etcd grpc-proxy} lists itself as the only member, without an ID. */
    static boolean isProxy(Member listed) {
        return listed.id() == 0;
    }

    public boolean votes() {
        return raft == RaftRole.AS_LISTED ? !member.learner() : raft == RaftRole.VOTER;
    }

    /** Whether it answers, although the member list says that it has never started. */
    boolean isMislisted() {
        return !member.joined() && status.isPresent();
    }

    public Role role() {
        if (!member.started() && status.isEmpty()) {
            return Role.UNSTARTED;
        }
        return status.map(this::role).orElse(Role.UNREACHABLE);
    }

    private Role role(EndpointStatus answer) {
        if (answer.leader() == 0) {
            return Role.LEADERLESS;
        }
        if (isProxy(member)) {
            return Role.PROXY;
        }
        if (!votes()) {
            return Role.LEARNER;
        }
        return answer.leader() == member.id() ? Role.LEADER : Role.FOLLOWER;
    }

    /** Its alias or its name, or the ID of a member that has never started. */
    public String name() {
        if (!alias.isEmpty()) {
            return alias;
        }
        return member.started() ? member.name() : member.hexId();
    }

    /** Describes its client URLs if it answers at another address, but advertises only localhost. */
    public Optional<String> onlyLocalClientUrls() {
        List<String> urls = member.clientUrls();
        boolean remote = healthy()
                && endpoint.filter(LoopbackRule::isLocal).isEmpty()
                && member.wildcardClientUrl().isEmpty();
        return remote && !urls.isEmpty() && urls.stream().map(Endpoint::new).allMatch(LoopbackRule::isLocal)
                ? Optional.of(
                        "the member advertises only %s, so clients that use the member list connect to their own machine"
                                .formatted(String.join(",", urls)))
                : Optional.empty();
    }
}
