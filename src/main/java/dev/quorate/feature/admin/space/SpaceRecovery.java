package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.change.operation.ApiOperation;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.change.step.member.ProveWrites;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs {@code space recover} if it is needed, and reports what took the space. */
record SpaceRecovery(
        SpaceSurvey survey,
        PolicyFlags policies,
        SnapshotDestination snapshots,
        Supplier<ApiOperationRunner> operations) {

    /**
     * Where snapshots are saved, and what saves them.
     *
     * @param clock for the time in their names
     */
    record SnapshotDestination(Sessions sessions, StateDirectory stateDirectory, Clock clock, SnapshotTaker taker) {

        Path file(long clusterId) {
            Path directory = sessions.current()
                    .cluster()
                    .map(stateDirectory::cluster)
                    .orElseGet(() -> stateDirectory.seen(clusterId));
            return directory.resolve("snapshots").resolve("full-" + PointInTime.inFileName(clock.instant()) + ".db");
        }
    }

    void run(Invocation invocation) throws Exception {
        long keep = invocation.get(SpaceCommands.KEEP);
        if (keep < 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "invalid --keep " + keep + ": the newest revision cannot be compacted",
                    "use --keep 1 to keep only the current values");
        }
        ClusterState state = survey.state();
        List<MemberSpace> before = survey.members(state);
        if (!state.raised(Alarm.Type.NOSPACE) && !SpaceReport.nearlyFull(before)) {
            invocation.dryRunFound(DryRunResult.NO_CHANGE);
            invocation.note("nothing to recover: the NOSPACE alarm is not active, and no database is nearly full");
            return;
        }
        DefragPolicy policy = policies.policy(invocation, state, DefragRule.SCARCE);
        operations.get().run(invocation, new RecoverSpace(file(invocation, state), snapshots.taker(), keep, policy));
        if (!invocation.dryRun()) {
            tell(invocation, before);
        }
    }

    private Optional<Path> file(Invocation invocation, ClusterState state) {
        if (invocation.get(SpaceCommands.NO_SNAPSHOT)) {
            return Optional.empty();
        }
        return Optional.of(invocation.get(SpaceCommands.SNAPSHOT).orElseGet(() -> snapshots.file(state.clusterId())));
    }

    private void tell(Invocation invocation, List<MemberSpace> before) throws InterruptedException {
        if (invocation.brief() && invocation.mayShorten()) {
            invocation.tell(new RecoveredSpace(before, survey.members(survey.state())).report(invocation.inner()));
            return;
        }
        SpaceReport report = survey.report();
        invocation.print(SpaceView.of(report, invocation));
        invocation.note("old revisions were removed; all current keys were kept");
        invocation.note(new RecoveredSpace(before, report.members()).text());
    }

    /**
     * Frees space in a cluster whose databases are full or nearly full, so that it accepts writes again.
     *
     * @param snapshot file to save a snapshot to first; empty for none
     * @param keep number of revisions to keep; 1 keeps only the current values
     */
    private record RecoverSpace(Optional<Path> snapshot, SnapshotTaker snapshots, long keep, DefragPolicy policy)
            implements ApiOperation {

        @Override
        public String name() {
            return "space recover";
        }

        @Override
        public List<Stage> plan(RunningCluster cluster, ClusterState state) {
            CompactHistory compaction = new CompactHistory(cluster, keep, policy.quotas());
            return List.of(
                    Stage.of(snapshot.map(file -> new SaveFullDatabase(cluster, file, snapshots))),
                    Stage.of(compaction),
                    DefragmentCluster.members(cluster, state, policy, compaction::isDone),
                    Stage.of(new DisarmSpaceAlarm(cluster, policy.quotas(), compaction::isDone)),
                    Stage.of(new ProveWrites(cluster)));
        }

        @Override
        public PlanSummary summary(PlanReport preview) {
            return PlanSummary.of("compact and defragment the databases", Listed.NONE)
                    .with(
                            Topic.LOSES,
                            keep == 1 ? "all old revisions" : "all but the newest %d revisions".formatted(keep))
                    .with(
                            Topic.KEEPS,
                            "all current keys" + (snapshot.isPresent() ? ", and a snapshot from before" : ""))
                    .with(
                            Topic.CLIENTS,
                            "each member pauses in turn; a watch from an old revision must read its keys again");
        }

        @Override
        public boolean hasVerdict() {
            return true;
        }

        @Override
        public Risk risk(PlanReport preview) {
            return new Risk.Disruption(
                    "old revisions will be removed, and current keys will be kept; clients that watch from an"
                            + " old revision must read their keys again; each member in turn will not respond while it"
                            + " is being defragmented");
        }
    }
}
