package dev.quorate.change.membership;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.identity.ReusedAddress;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.records.RecordOperation;
import dev.quorate.change.step.member.IfReachable;
import dev.quorate.change.step.member.IfReachable.Reach;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.MoveLeader;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.SharedProbe;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The stages by which one member leaves a running cluster, whether its host still answers or is lost for good. The
 * membership changes first: the quorum is checked while the member still has its vote, and a removed member can never
 * return with old data.
 *
 * @param others the members that stay
 * @param snapshots saves their data first
 */
public record LeaveStages(
        OperationContext cluster, NodeLayout leaving, List<NodeLayout> others, SnapshotTaker snapshots) {

    /** @throws OperatorException if no member stays: the cluster and its data would be lost */
    public LeaveStages {
        others = List.copyOf(others);
        if (others.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    leaving.name() + " is the only member, so there is no other copy of its data",
                    "add a member first: cluster grow NAME=ADDRESS; or remove the whole cluster: cluster down");
        }
    }

    /** Moves only the member's data aside: the member is to join again on the same host. */
    public List<Stage> keepingTheHost() {
        List<Stage> onHost = List.of(
                Stage.of(stop(leaving.node())), Stage.of(new MoveDataAside(leaving.node(), cluster.timestamp())));
        Reach reach = new Reach(leaving.host());
        return Stage.sequence(leave(reach), ifReachable(reach, onHost), List.of(remember()));
    }

    /**
     * Moves the member's data aside and removes everything else that was installed on the host, if the host answers.
     *
     * @param operation is recorded as one that keeps the cluster file from being applied, because that still has the member on this host
     */
    public List<Stage> leavingTheHost(UnfinishedOperation operation) {
        ReusedAddress reuse = ReusedAddress.of(cluster, leaving);
        Reach reach = new Reach(leaving.host(), reuse::doubt);
        return Stage.sequence(
                leave(reach, reuse),
                List.of(Stage.of(
                        new RecordOperation(cluster, UnfinishedOperations.afterLeaving(operation, cluster.name())))),
                ifReachable(reach, removal(false).stages(this::stop, step -> new IfDataCanMove(leaving.node(), step)))
                        .stream()
                        .map(stage -> stage.map(
                                step -> new OnOldHost(step, leaving.member().address())))
                        .toList(),
                List.of(remember()));
    }

    /**
     * Removes the member from a host that has to be cleared, or refuses. The record of members is left to the caller.
     *
     * @param purge whether to delete the data instead of moving it aside
     */
    public List<Stage> clearingTheHost(boolean purge) {
        return Stage.sequence(
                List.of(removal(purge).checkData()),
                leave(new Reach(leaving.host())),
                removal(purge).stages(this::stop, UnaryOperator.identity()));
    }

    /** A member that moves has one name on two hosts. */
    private record OnOldHost(Step wrapped, String address) implements ForwardingStep {
        @Override
        public StepLabel label() {
            return new StepLabel(wrapped.title(), wrapped.target(), wrapped.target() + " at " + address);
        }
    }

    private RemovalStages removal(boolean purge) {
        return new RemovalStages(cluster, List.of(leaving), purge);
    }

    private StopMember stop(Node node) {
        return StopMember.afterRemoval(node, cluster.etcd(others));
    }

    /** The step that costs the vote, for a check in advance. */
    public Stage removeMember() {
        return removeMember(new JoiningMember(leaving.node()), cluster.etcd(others));
    }

    private List<Stage> leave(Reach reach) {
        return leave(reach, ReusedAddress.of(cluster, leaving));
    }

    private List<Stage> leave(Reach reach, ReusedAddress reuse) {
        RunningCluster staying = cluster.etcd(others);
        JoiningMember member = new JoiningMember(leaving.node());
        SaveSnapshot snapshot =
                SaveSnapshot.before("removing-" + member.name(), cluster, others, snapshots, removalOf(member));
        return Stage.sequence(
                ifReachable(reach, List.of(CheckHostIdentity.of(cluster, leaving, reuse))),
                List.of(
                        Stage.of(leaving.runtime()
                                .definitions()
                                .checkOtherEtcd(leaving)
                                .map(check -> new IfReachable(reach, check))),
                        // Its unit can make the stop unsafe, which must be known before the removal.
                        CheckPreconditions.of(
                                        member.name(), ifReachable(reach, List.of(Stage.of(stop(leaving.node())))))
                                .onlyIf(leaving.adopted())),
                membership(member, snapshot, staying));
    }

    /**
     * The one way out of a cluster.
     *
     * @param snapshot is saved from the members that stay
     * @param whole the cluster, with the endpoint of {@code member} if the URL that it advertises may not be reachable
     */
    public static List<Stage> membership(MemberIdentity member, SaveSnapshot snapshot, RunningCluster whole) {
        Optional<Step> stop = member.managed()
                .filter(node -> node.runtime().lifeCycle().stopsBeforeRemoval(node))
                .map(node -> StopMember.keepingQuorum(node, whole));
        return List.of(
                Stage.of(snapshot),
                Stage.of(new MoveLeader(member.name(), whole)),
                Stage.of(stop),
                removeMember(member, snapshot.from()));
    }

    public static Stage removeMember(MemberIdentity member, RunningCluster staying) {
        return Stage.of(new RemoveMember(member, staying));
    }

    public static SaveSnapshot.Progress removalOf(MemberIdentity member) {
        return client -> member.among(SharedProbe.of(client).listed()).isPresent()
                ? Optional.empty()
                : Optional.of(member.name() + " is not a member");
    }

    private Stage remember() {
        return Stage.of(cluster.remember(others.stream().map(NodeLayout::name).toList()));
    }

    private static List<Stage> ifReachable(Reach reach, List<Stage> stages) {
        return stages.stream()
                .map(stage -> stage.map(step -> new IfReachable(reach, step)))
                .toList();
    }
}
