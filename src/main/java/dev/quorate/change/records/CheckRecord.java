package dev.quorate.change.records;

import dev.quorate.base.failure.Hint;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a plan if the record on the hosts shows that this home is out of date: the plan would create an empty cluster in place of
 * an existing one, or start members that a recovery has left out.
 *
 * @param options if they allow moving data aside, they allow a new cluster on hosts that had one
 */
public record CheckRecord(OperationContext cluster, PlanOptions options) implements CheckStep {
    @Override
    public StepLabel label() {
        return new StepLabel("check records", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        RecordCopies copies = RecordCopies.read(cluster.clusterDirectory(), OperationContext.nodes(cluster.reached()));
        Optional<ClusterRecord> record = copies.newest()
                .filter(found -> found.token().equals(cluster.spec().token()));
        if (record.isEmpty()) {
            return StepState.done();
        }
        for (NodeLayout layout : cluster.current()) {
            String name = layout.name();
            if (record.get().leavesOut(layout.node())) {
                return StepState.blocked(
                        ("%2$s was excluded by a recovery at %1$s, but the records on this machine still list it as"
                                        + " a member")
                                .formatted(record.get().since(), name),
                        Hint.diagnose("run 'recover %s' to update the records on this machine".formatted(target())));
            }
            if (!options.park() && !layout.joined() && copies.onHosts().containsKey(name) && hasLostData(layout)) {
                return StepState.blocked(
                        "%s was a member of cluster %x, but has no data now, so it would start a new, empty cluster"
                                .formatted(name, record.get().clusterId()),
                        Hint.diagnose("run 'recover %1$s' to repair the cluster, or 'cluster down %1$s' to remove it"
                                .formatted(target())));
            }
        }
        return StepState.done();
    }

    /** A host without the unit was cleared on purpose. */
    private static boolean hasLostData(NodeLayout layout) throws InterruptedException {
        return layout.host().files().exists(layout.spec().service().file())
                && !new StartGuard(layout.node()).find(List.of()).hasLog();
    }
}
