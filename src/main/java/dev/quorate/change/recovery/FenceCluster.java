package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.records.LearnedRecord;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Ends the split between a recovered cluster and the members that it left out, and saves what only they have. */
public final class FenceCluster implements ClusterOperation {
    public static final String NAME = "recover fence";

    private Optional<ClusterRecord> record = Optional.empty();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public RecordUse recordUse() {
        return RecordUse.FENCE;
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return true;
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        record = LearnedRecord.newest(context.cluster(), OperationContext.nodes(context.reached()));
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        List<FenceMember> fences = record.stream()
                .flatMap(found -> found.leftOut().stream())
                .map(member -> new FenceMember(context, member, () -> record))
                .toList();
        return fences.isEmpty()
                ? List.of()
                : List.of(
                        Stage.parallel(fences, Function.identity()),
                        Stage.of(new SaveStrayData(
                                context.name(),
                                fences,
                                context.clusterDirectory().directory().resolve("stray"),
                                new HostRestoreTools(context.tools().binaries()))));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "the members of the old cluster will be stopped, and clients that use only those members"
                        + " will fail; their data is kept");
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (record.filter(found -> !found.leftOut().isEmpty()).isEmpty()) {
            invocation.note(
                    "this machine has no record of a member of %s that a recovery excluded".formatted(cluster.name()));
            return;
        }
        LearnedRecord.keep(cluster, record.orElseThrow());
        record.orElseThrow().outsiders().stream()
                .filter(name -> cluster.spec().member(name).isPresent())
                .forEach(name -> invocation.note(
                        "to add the member again, run 'member replace %s %s'".formatted(name, cluster.name())));
    }

    @Override
    public boolean keepsRunning(NodeSpec member) {
        return false;
    }
}
