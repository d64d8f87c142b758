package dev.quorate.feature.admin.space;

import dev.quorate.change.operation.ApiOperation;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.step.member.ProveWrites;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Frees space in a cluster whose databases are full or nearly full, so that it accepts writes again.
 *
 * @param snapshot file to save a snapshot to first; empty for none
 * @param keep number of revisions to keep; 1 keeps only the current values
 */
record RecoverSpace(Optional<Path> snapshot, SnapshotTaker snapshots, long keep, DefragPolicy policy)
        implements ApiOperation {

    @Override
    public String name() {
        return "space recover";
    }

    @Override
    public List<Stage> plan(RunningCluster cluster, ClusterState state) {
        CompactHistory compaction = new CompactHistory(cluster, keep);
        return List.of(
                Stage.of(snapshot.map(file -> new SaveFullDatabase(cluster, file, snapshots))),
                Stage.of(compaction),
                DefragmentCluster.members(cluster, state, policy, compaction::isDone),
                Stage.of(new DisarmSpaceAlarm(cluster, policy.quotas(), compaction::isDone)),
                Stage.of(new ProveWrites(cluster)));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "old revisions will be removed, and current keys will be kept; clients that watch from an"
                        + " old revision must read their keys again; each member in turn will not respond while it"
                        + " is being defragmented");
    }
}
