package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.List;

/**
 * Answers whether a member may stop, leave, join or get a vote. A voter counts if it is {@link MemberState#healthy}; one that cannot be
 * seen from here does not.
 */
public final class QuorumPolicy {

    private static final String REPAIR = "run 'status' to see which other members are unhealthy and repair them first";

    private QuorumPolicy() {}

    /**
     * An answer of the policy.
     *
     * @param votes as they are once the change is made
     * @param cause names the change in a refusal: {@code without this member}
     */
    public record Decision(boolean allowed, Quorum votes, String cause) {

        /** {@code 2 of 3 voters, 2 needed}. */
        public String counted() {
            return QuorumPolicy.counted(votes);
        }

        /** The change {@code text}, with the votes for the summary of a plan. */
        public Change change(String text) {
            return new Change.VotingChange(text, votes.healthy(), votes.voters(), votes.needed());
        }

        /** Why the change is not allowed. */
        public String reason() {
            return ("the cluster would have no quorum %s: %d of %d voting members would be healthy, and %d are"
                            + " required")
                    .formatted(cause, votes.healthy(), votes.voters(), votes.needed());
        }

        public StepState.Blocked refusal() {
            return new StepState.Blocked(reason(), REPAIR);
        }

        /** The refusal of a command that has {@code --allow-outage}. */
        public StepState.Blocked refusalOfOutage(String why) {
            String remedy = votes.toleranceAtBest() == 0 ? "use a cluster of at least three members" : REPAIR;
            return new StepState.Blocked(
                    why + ", but " + reason(),
                    remedy + ", or add --allow-outage if clients can wait until the member is back");
        }
    }

    /** A member that has no vote now, or that is not in the cluster, may always stop. One that is hidden may have a vote. */
    public static Decision mayStop(ClusterState state, String member) {
        List<MemberState> own = state.members().stream()
                .filter(each -> each.name().equals(member) && each.votes())
                .toList();
        boolean counted = own.stream().anyMatch(MemberState::healthy);
        boolean costsVote = counted || own.stream().anyMatch(each -> mayVoteUnseen(each, state));
        Quorum meanwhile = counted ? state.votes().afterStopping() : state.votes();
        return new Decision(!costsVote || meanwhile.present(), meanwhile, "without this member");
    }

    /** The read that would prove a quorum can time out, but a member soon forgets a leader that has none. */
    private static boolean mayVoteUnseen(MemberState member, ClusterState state) {
        return state.quorum()
                ? state.hides(member)
                : member.role() == Role.UNREACHABLE && state.votes().healthy() > 0;
    }

    /** The members that stay need a quorum, and so does the cluster now: it has to agree to the removal. */
    public static Decision mayLeave(ClusterState state, long id) {
        Quorum now = state.votes();
        Quorum after = state.members().stream()
                .filter(each -> each.member().id() == id && each.votes())
                .findFirst()
                .map(leaving -> leaving.healthy() ? now.afterRemovingHealthy() : now.afterRemovingUnhealthy())
                .orElse(now);
        if (after.present() && !state.quorum()) {
            return new Decision(false, now, "to remove this member");
        }
        return new Decision(after.present(), after, "without this member");
    }

    /** A voter counts before it has started. A single member cannot get a second voter without that outage. */
    public static Decision mayJoin(ClusterState state, boolean learner) {
        Quorum now = state.votes();
        Quorum meanwhile = learner ? now : now.afterAddingVoter();
        return new Decision(
                now.present() && (meanwhile.present() || now.voters() == 1), meanwhile, "after adding this member");
    }

    /**
     * A learner that does not take part raises the quorum without adding a vote, and etcd promotes it as long as its log was
     * recent. Here a member also counts if the others {@linkplain ClusterState#heard hear from it}.
     */
    public static Decision mayPromote(ClusterState state, long id) {
        int voters = state.votes().voters();
        int seen = (int) state.members().stream()
                .filter(each -> each.votes() && each.member().id() != id && takesPart(each, state))
                .count();
        Quorum now = new Quorum(voters, state.quorum() ? Math.max(seen, Quorum.majorityOf(voters)) : seen);
        boolean adds = state.members().stream().anyMatch(each -> each.member().id() == id && takesPart(each, state));
        Quorum after = adds ? now.afterPromoting() : now.afterAddingVoter();
        return new Decision(after.present(), after, "after promoting this member");
    }

    /** Whether it is healthy, or hidden from this machine while it sends messages to the others. */
    public static boolean takesPart(MemberState member, ClusterState state) {
        return member.healthy() || state.heard().contains(member.member().id());
    }

    public static String counted(Quorum votes) {
        return "%d of %d voting members healthy, %d required"
                .formatted(votes.healthy(), votes.voters(), votes.needed());
    }
}
