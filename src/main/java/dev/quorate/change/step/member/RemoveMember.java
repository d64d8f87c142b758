package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.change.node.JoiningMember;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Removes a member from a running cluster, unless the remaining members would have no quorum.
 *
 * @param leaving the member to remove; the cluster knows it by its peer URLs if it has never started
 * @param cluster the cluster, reached through the other members
 */
public record RemoveMember(JoiningMember leaving, RunningCluster cluster) implements Step {

    public static final String TITLE = "remove member";

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, leaving.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            List<Member> members = RunningCluster.members(client);
            Optional<Member> found = leaving.among(members);
            if (found.isEmpty()) {
                return MemberConflict.renamed(leaving, members)
                        .map(MemberConflict::blocked)
                        .orElse(StepState.done("it is not a member"));
            }
            QuorumPolicy.Decision leave = QuorumPolicy.mayLeave(
                    cluster.afterElection(client), found.get().id());
            return leave.allowed()
                    ? StepState.needed(
                            "afterwards " + leave.counted(), List.of(leave.change("member remove " + leaving.name())))
                    : leave.refusal();
        }
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            cluster.change(
                    client,
                    () -> leaving.among(client.membership().list(true).members())
                            .ifPresent(member -> client.membership().remove(member.id())));
        }
    }
}
