package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * Adds a member to a running cluster. If its etcd supports learners (3.4 and newer), it joins as a learner, which has no vote
 * until it has caught up. A member that was added but has not started is recognised by its peer URLs, so that it is never
 * added twice.
 *
 * @param parked whether an earlier step moves the data of a former member aside
 * @param earlier the members that earlier steps add and promote
 */
public record AddMember(MemberIdentity newcomer, RunningCluster cluster, boolean parked, List<MemberIdentity> earlier)
        implements Step {

    public static final String TITLE = "add member";

    public AddMember(MemberIdentity newcomer, RunningCluster cluster) {
        this(newcomer, cluster, false, List.of());
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, newcomer.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                    ? judge(state)
                    : StepState.unknownUntil(AwaitHealthy.TITLE, "no member responds");
        }
    }

    private StepState judge(ClusterState state) throws InterruptedException {
        List<Member> members = state.listed();
        Optional<Member> known = newcomer.among(members);
        if (known.isPresent()) {
            return parked && MoveFormerDataAside.hasLostJoin(newcomer, members)
                    ? StepState.unknownUntil(
                            MoveFormerDataAside.TITLE,
                            "the host has the data of a join that has failed",
                            List.of(command()))
                    : judge(known.get());
        }
        boolean hasData = hasData();
        if (hasData && parked) {
            return StepState.unknownUntil(MoveFormerDataAside.TITLE, "the host still has the data of a former member");
        }
        if (hasData) {
            return StepState.blocked(
                    "%s contains data of a member that has left %s"
                            .formatted(newcomer.managed().orElseThrow().dataDirectory(), cluster.name()),
                    "move its data aside on its host, or run: cluster down --member " + newcomer.name());
        }
        Optional<Member> learner = members.stream().filter(Member::learner).findFirst();
        if (newcomer.learns() && learner.isPresent()) {
            boolean planned = earlier.stream()
                    .anyMatch(other -> other.among(List.of(learner.get())).isPresent());
            return planned
                    ? StepState.unknownUntil(
                            PromoteMember.TITLE, "another member is still a learner", List.of(command()))
                    : anotherLearns(learner.get());
        }
        return judgeVotes(state);
    }

    private boolean hasData() throws InterruptedException {
        Optional<Node> node = newcomer.managed();
        return node.isPresent() && node.get().files().exists(node.get().data());
    }

    private StepState judge(Member known) throws InterruptedException {
        if (!newcomer.hasUrlsOf(known)) {
            return StepState.blocked(
                    "%s is already a member, and the other members expect it at %s"
                            .formatted(newcomer.name(), String.join(",", known.peerUrls())),
                    "use a different name, or remove the existing member first: member remove " + newcomer.name());
        }
        if (known.started() && newcomer.managed().isPresent() && !hasData()) {
            return StepState.blocked(
                    "%s is already a member, but its data is missing".formatted(newcomer.name()),
                    "remove the member first: member remove " + newcomer.name());
        }
        return StepState.done(known.started() ? "already a member" : "already added, but not started yet");
    }

    private static StepState anotherLearns(Member learner) {
        return StepState.blocked(
                "%s is still a learner, and etcd allows only one learner at a time"
                        .formatted(learner.started() ? learner.name() : "member " + learner.hexId()),
                "promote or remove the learner first: member promote or member remove "
                        + (learner.started() ? learner.name() : learner.hexId()));
    }

    private StepState judgeVotes(ClusterState state) {
        Optional<StepState.Blocked> login = LoginCheck.refusalOfMemberChange(cluster, state);
        if (login.isPresent()) {
            return login.get();
        }
        QuorumPolicy.Decision join = QuorumPolicy.mayJoin(state, newcomer.learns());
        if (!join.allowed()) {
            return join.refusal();
        }
        Quorum then = state.votes().afterPromoting();
        String why = "now %s; afterwards %s; failures tolerated afterwards: %d"
                .formatted(QuorumPolicy.counted(state.votes()), QuorumPolicy.counted(then), then.tolerance());
        return StepState.needed(why, List.of(command()));
    }

    private String command() {
        String urls = String.join(",", newcomer.peerUrls());
        return "member add %s --peer-urls=%s%s".formatted(newcomer.name(), urls, newcomer.learns() ? " --learner" : "");
    }

    @Override
    public void apply() throws InterruptedException {
        PeerUrls urls = PeerUrls.of(newcomer.peerUrls());
        try (EtcdClient client = cluster.connect()) {
            cluster.changeMembers(client, members -> {
                if (newcomer.among(members).isEmpty()) {
                    client.membership().add(urls, newcomer.learns());
                }
            });
            cluster.awaitKnown(client, members -> newcomer.among(members).isPresent());
        }
    }
}
