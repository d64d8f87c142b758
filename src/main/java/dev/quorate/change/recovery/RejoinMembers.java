package dev.quorate.change.recovery;

import dev.quorate.base.time.Polling;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts the member that {@link ForceInPlace} has made the only one, and adds the others again as learners.
 *
 * @param asks false if the operator has just agreed to the whole recovery
 */
public record RejoinMembers(NodeSpec survivor, Recovery recovery, boolean asks) implements ClusterOperation {

    static JournalFile journal(ClusterDirectory clusterDirectory, NodeSpec survivor) {
        return clusterDirectory.state(StateFile.REJOINING, survivor.name());
    }

    /** Records that only this operation is left of the recovery. */
    static Step announce(OperationContext context, NodeSpec survivor) {
        return new KeepRecord(
                context.tools().here(),
                "record new cluster",
                journal(context.clusterDirectory(), survivor),
                Optional.of(context.timestamp() + "\n"));
    }

    /**
     * Whether an interrupted recovery has come as far as this operation.
     *
     * @param healthy whether all members serve. If they have all joined and do not, the quorum has been lost once more
     */
    public static boolean isDue(KnownCluster cluster, NodeSpec survivor, Recovery recovery, Polling.Condition healthy)
            throws InterruptedException {
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        return journal(cluster.clusterDirectory(), survivor).exists()
                && (recovery.members(cluster.spec()).stream().anyMatch(member -> !joined.has(member.name()))
                        || healthy.holds());
    }

    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public String name() {
        return ForceNewCluster.NAME;
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec spec) {
        return recovery.members(spec);
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        recovery.surveyExcluded(context);
        recovery.surveyApiServers(context);
        for (Node node : OperationContext.nodes(context.reached())) {
            if (node.name().equals(survivor.name())) {
                recovery.clients().inPlace(node);
            }
        }
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        ApiServers apiServers = recovery.apiServers();
        return Stage.sequence(
                List.of(
                        Stage.parallel(context.current(), member -> new StartMember(member.node(), context.etcd())),
                        Stage.of(context.awaitHealthy()),
                        Stage.of(new RecordCluster(
                                context,
                                context.current(),
                                recovery.excluded(context).members()))),
                new ClusterUp(recovery.options()).plan(context),
                List.of(
                        apiServers.start(),
                        FenceMember.all(context, recovery.excluded(context).members()),
                        apiServers.awaitReady()));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(survivor.name() + " starts, and the others join it; their old data is moved aside");
    }

    @Override
    public void begin(KnownCluster cluster) {
        recovery.begin();
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        cluster.recordApplied();
        invocation.note("%s, with the data of %s; writes that only the others had are lost"
                .formatted(recovery.servesAgain(cluster), survivor.name()));
        Recovery.tellWhatIsLeft(
                invocation,
                Stream.of(
                                recovery.aboutKubernetes(recovery.clients().inPlace()),
                                recovery.aboutExcluded(cluster),
                                recovery.clients().afterInPlace(cluster))
                        .flatMap(List::stream)
                        .toList());
        RecoveryRecord.delete(cluster.clusterDirectory());
        journal(cluster.clusterDirectory(), survivor).delete();
    }

    @Override
    public boolean isAgreed() {
        return !asks;
    }
}
