package dev.quorate.change.recovery;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.membership.RemovalStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.step.member.MoveLeader;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.change.step.member.PromoteMember;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the data of a member by that of the majority. Unlike a plain replacement, it proves first that the others agree, and
 * stops the member at once, because clients can read wrong data from it.
 */
public record RebuildMember(ReplaceMember replacement, ApiServers apiServers, OwnWrites ownWrites)
        implements ClusterOperation {
    @Override
    public boolean isRepair() {
        return true;
    }

    @Override
    public String name() {
        return replacement.name();
    }

    private String member() {
        return replacement.member().name();
    }

    @Override
    public boolean needs(NodeSpec host, KnownCluster cluster) {
        return replacement.needs(host, cluster);
    }

    @Override
    public boolean succeedsWithout(NodeSpec host) {
        return replacement.succeedsWithout(host);
    }

    @Override
    public Optional<Step> check(NodeLayout layout, Set<String> unreachable) {
        return replacement.check(layout, unreachable);
    }

    @Override
    public boolean revertsDataDirectory(NodeSpec host) {
        return host.equals(replacement.member());
    }

    @Override
    public void survey(OperationContext cluster) throws InterruptedException {
        apiServers.survey(cluster);
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        boolean hasOldData = JoinedMembers.of(cluster.clusterDirectory()).has(member());
        List<Stage> stages = replacement.stages(cluster, hasOldData ? isolate(cluster) : List.of(), ownWrites);
        // An API server that uses only this member has cached its wrong data, or has crashed without it.
        Stage restart = apiServers.restartUsersOf(member());
        // Only the isolation reverts a manifest, and a member that has left already is not isolated.
        NodeLayout member = cluster.layout(replacement.member(), State.NEW);
        Stage check = Stage.of(member.runtime().definitions().checkDefinition(member, true, false));
        return Stage.sequence(
                List.of(check.onlyIf(!hasOldData && !stages.isEmpty())),
                stages,
                List.of(restart.onlyIf(!stages.isEmpty())));
    }

    private List<Stage> isolate(OperationContext cluster) {
        RunningCluster others = cluster.etcd(cluster.currentBut(member()));
        NodeLayout layout = cluster.layout(replacement.member(), State.NEW);
        return List.of(
                Stage.of(new CheckMajority(member(), others)),
                Stage.of(new MoveLeader(member(), others)),
                Stage.of(StopMember.keepingQuorum(layout.node(), others)),
                RemovalStages.revertDataDirectories(List.of(layout)),
                Stage.of(new DisarmCorruptAlarm(others)));
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        return replacement.summary(known, preview);
    }

    @Override
    public boolean hasVerdict() {
        return true;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return replacement.risk(preview);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (invocation.brief()) {
            invocation.note("%s has rejoined %s. Any writes that only it had remain in its old data."
                    .formatted(member(), cluster.name()));
            return;
        }
        invocation.note(("%1$s has rejoined the cluster%2$s. No data was lost from the"
                        + " majority. Any writes that only %1$s had remain in its old data on its host, which was not deleted.")
                .formatted(member(), PromoteMember.hasCompared(report) ? " with the data of the majority" : ""));
    }

    @Override
    public Optional<String> wayBack(KnownCluster cluster, NodeSpec member) {
        return replacement.wayBack(cluster, member);
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return replacement.record(cluster);
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
