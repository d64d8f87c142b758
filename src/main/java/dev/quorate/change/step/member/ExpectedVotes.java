package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * The votes that earlier steps of a plan will add.
 *
 * @param starting members that are started if they are down
 * @param joining members that are added and promoted
 */
public record ExpectedVotes(List<Node> starting, List<JoiningMember> joining) {

    public static final ExpectedVotes NONE = new ExpectedVotes(List.of(), List.of());

    public ExpectedVotes {
        starting = List.copyOf(starting);
        joining = List.copyOf(joining);
    }

    /** The first step that has not added its vote yet. */
    Optional<String> next(ClusterState state) throws InterruptedException {
        for (Node node : starting) {
            if (!node.status().alive()) {
                return Optional.of(StartMember.TITLE + " on " + node.name());
            }
        }
        List<Member> voters = state.members().stream()
                .filter(MemberState::votes)
                .map(MemberState::member)
                .toList();
        return joining.stream()
                .filter(newcomer -> newcomer.among(voters).isEmpty())
                .map(newcomer -> PromoteMember.TITLE + " on " + newcomer.name())
                .findFirst();
    }
}
