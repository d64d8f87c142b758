package dev.quorate.cluster.membership;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.node.Node;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A member that Quorate knows only from the member list, because another system or a person runs it.
 *
 * @param entry recognizes its entry in the member list
 */
public record UnmanagedMember(String name, List<String> peerUrls, boolean learns, Predicate<Member> entry)
        implements MemberIdentity {

    public UnmanagedMember {
        peerUrls = List.copyOf(peerUrls);
    }

    /** The member with the ID of {@code member}. */
    public static UnmanagedMember of(String name, Member member) {
        return new UnmanagedMember(name, member.peerUrls(), member.learner(), listed -> listed.id() == member.id());
    }

    /** Whether no member that answers runs a release without learners. */
    public static boolean canLearn(ClusterState state) {
        return state.versions().keySet().stream()
                .allMatch(version -> version.atLeast(JoiningMember.FIRST_WITH_LEARNERS));
    }

    @Override
    public boolean is(Member member) {
        return entry.test(member);
    }

    @Override
    public Optional<Node> managed() {
        return Optional.empty();
    }
}
