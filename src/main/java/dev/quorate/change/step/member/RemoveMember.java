package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.node.JoiningMember;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes a member from a running cluster, unless the remaining members would have no quorum.
 *
 * @param leaving the member to remove; the cluster knows it by its peer URLs if it has never started
 * @param cluster the cluster, reached through the other members
 */
public record RemoveMember(JoiningMember leaving, RunningCluster cluster) implements Step {

    @Override
    public String title() {
        return "remove member";
    }

    @Override
    public String target() {
        return leaving.name();
    }

    @Override
    public StepState inspect() {
        try (EtcdClient client = cluster.connect()) {
            List<Member> members = RunningCluster.members(client);
            Optional<Member> found = leaving.among(members);
            if (found.isEmpty()) {
                return MemberConflict.renamed(leaving, members)
                        .map(MemberConflict::blocked)
                        .orElse(StepState.done("it is not a member"));
            }
            Set<Long> voters = members.stream()
                    .filter(each -> !each.learner() && !each.equals(found.get()))
                    .map(Member::id)
                    .collect(Collectors.toSet());
            Quorum votes = new Quorum(voters.size(), answering(client, voters));
            if (!votes.present()) {
                return StepState.blocked(
                        "of the %d members left %d answer, and %d are needed"
                                .formatted(votes.voters(), votes.healthy(), votes.needed()),
                        "repair one of the others first");
            }
            return StepState.needed(
                    votes.voters() == 1
                            ? "one member will be left"
                            : "%d members will be left, %d of them answer".formatted(votes.voters(), votes.healthy()),
                    List.of("member remove " + leaving.name()));
        }
    }

    private static int answering(EtcdClient client, Set<Long> voters) {
        return (int) client.endpoints().stream()
                .flatMap(endpoint -> memberAt(client, endpoint).stream())
                .filter(voters::contains)
                .distinct()
                .count();
    }

    private static Optional<Long> memberAt(EtcdClient client, Endpoint endpoint) {
        try {
            EndpointStatus status = client.maintenance().status(endpoint);
            return Optional.of(status.header().memberId());
        } catch (OperatorException e) {
            return Optional.empty();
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
