package dev.quorate.change.step.member;

import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * Refuses to remove a member that is ahead of the majority, or could not join again afterwards. etcd takes one learner at a time, and its older releases
 * add no member while a voter is down ({@code mayAddMember} in {@code etcdserver/server.go}). A member that is down itself may
 * leave while other voters are down, as its removal costs no vote.
 *
 * @param others the cluster, at the endpoints of the other members
 * @param recover the command that diagnoses this cluster
 * @param wrongData whether clients can read wrong data from the member, which therefore leaves even while other voters are down
 */
public record CheckRejoin(
        MemberIdentity leaving, RunningCluster others, String recover, boolean wrongData, OwnWrites ownWrites)
        implements CheckStep {

    public CheckRejoin(MemberIdentity leaving, RunningCluster others, boolean wrongData, OwnWrites ownWrites) {
        this(leaving, others, "recover " + others.name(), wrongData, ownWrites);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check the other members", others.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ClusterState state = others.sharedProbe();
        Optional<StepState.Blocked> ahead = ownWrites.refusal(leaving, state, others);
        if (ahead.isPresent()) {
            return ahead.get();
        }
        List<MemberState> members = state.members();
        boolean voterLeaves = members.stream().anyMatch(member -> leaves(member) && member.votes());
        boolean costsVote = members.stream().anyMatch(member -> leaves(member) && member.votes() && answers(member));
        for (MemberState member : members) {
            if ((voterLeaves && !member.votes()) || (costsVote && !wrongData && !answers(member))) {
                return blockedBy(member);
            }
        }
        if (wrongData) {
            return StepState.done("no other member is a learner");
        }
        return StepState.done(
                costsVote
                        ? "all other members are healthy voting members"
                        : "the number of healthy voting members does not change");
    }

    private StepState blockedBy(MemberState other) {
        if (other.votes()) {
            return StepState.blocked(
                    "%s is not responding, and removing %s would take away a second vote"
                            .formatted(other.name(), leaving.name()),
                    "repair %s first: %s".formatted(other.name(), recover));
        }
        return StepState.blocked(
                "%s (%s) is still a learner, so %s would not be able to rejoin the cluster"
                        .formatted(other.name(), String.join(",", other.member().peerUrls()), leaving.name()),
                "finish the command that added the learner, or run: member %s %s"
                        .formatted(answers(other) ? "promote" : "remove", other.name()));
    }

    private boolean leaves(MemberState member) {
        return leaving.is(member.member());
    }

    private static boolean answers(MemberState member) {
        return member.status().isPresent();
    }
}
