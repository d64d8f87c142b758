package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.VersionRise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Removes a member from a running cluster, unless the remaining members would have no quorum. */
public final class RemoveMember implements DestructiveStep {

    public static final String TITLE = "remove member";

    /** The state of a step that needs the member to have left. */
    public static final StepState AWAITED =
            StepState.unknownUntil(TITLE, "the former member is still in the member list");

    private final MemberIdentity leaving;
    private final RunningCluster cluster;
    private Optional<ClusterState> allowed = Optional.empty();

    /**
     * @param leaving the member to remove; the cluster knows it by its peer URLs if it has never started
     * @param cluster the cluster, reached through the other members
     */
    public RemoveMember(MemberIdentity leaving, RunningCluster cluster) {
        this.leaving = leaving;
        this.cluster = cluster;
    }

    @Override
    public Optional<Node> affected() {
        return leaving.managed();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, leaving.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        allowed = Optional.empty();
        try (EtcdClient client = cluster.connect();
                var probed = client.ask(() -> cluster.afterElection(client))) {
            List<Member> members = RunningCluster.members(client);
            Optional<StepState.Blocked> unclear = refusalOfName(members);
            if (unclear.isPresent()) {
                return unclear.get();
            }
            Optional<Member> found = leaving.among(members);
            if (found.isEmpty()) {
                return leaving.managed()
                        .flatMap(node -> MemberConflict.renamed(new JoiningMember(node), members))
                        .<StepState>map(MemberConflict::blocked)
                        .orElse(StepState.done("not a member"));
            }
            ClusterState state = probed.get();
            Optional<StepState.Blocked> login = LoginCheck.refusalOfMemberChange(cluster, state);
            if (login.isPresent()) {
                return login.get();
            }
            QuorumPolicy.Decision leave =
                    QuorumPolicy.mayLeave(state, found.get().id());
            if (!leave.allowed()
                    && leaving.managed().isEmpty()
                    && state.quorum()
                    && !state.votes().present()) {
                return StepState.blocked(
                        "the cluster has a quorum, but too few members can be reached from this machine to confirm"
                                + " that it would keep the quorum. Counting only those members, " + leave.reason(),
                        "connect with an endpoint for every running member, for example by forwarding a port to each");
            }
            allowed = leave.allowed() ? Optional.of(state) : Optional.empty();
            return leave.allowed()
                    ? StepState.needed("afterwards " + leave.counted(), changes(leave, state, client))
                    : leave.refusal();
        }
    }

    private List<Change> changes(QuorumPolicy.Decision leave, ClusterState state, EtcdClient client) {
        List<Change> changes = new ArrayList<>(List.of(leave.change("member remove " + leaving.name())));
        VersionRise.without(leaving.name(), state, client)
                .ifPresent(rise -> changes.add(new Change.WarningChange("the removal will " + rise.effect())));
        return changes;
    }

    private Optional<StepState.Blocked> refusalOfName(List<Member> members) {
        return leaving.managed()
                .flatMap(node -> MemberConflict.unclearName(new JoiningMember(node), members))
                .map(MemberConflict::blocked);
    }

    @Override
    public void apply() throws InterruptedException {
        RecentCheck check = new StopGuard(cluster, this::count, allowed).check();
        try (EtcdClient client = cluster.connect()) {
            cluster.changeMembers(client, members -> remove(client, members, check));
        }
    }

    private Optional<ClusterState> count() throws InterruptedException {
        if (inspect() instanceof StepState.Blocked refusal) {
            throw refusal.failure();
        }
        return allowed;
    }

    /** A name in the member list changes whenever a member starts, so it may have changed since the inspection. */
    private void remove(EtcdClient client, List<Member> members, RecentCheck check) {
        Optional<StepState.Blocked> unclear = refusalOfName(members);
        if (unclear.isPresent()) {
            throw unclear.get().failure();
        }
        Optional<Member> member = leaving.among(members);
        try {
            if (member.isPresent()) {
                check.before(() -> client.membership().remove(member.get().id()));
            }
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }
}
