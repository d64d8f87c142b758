package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.membership.SaveSnapshot;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.rolling.VersionStages;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Changes the etcd version of a cluster, one member at a time, the leader last. Until the last member is upgraded, any
 * member can return to the old version by its binary alone.
 *
 * @param step what is known about the step to another minor version; empty if the minor version stays the same
 * @param target the version at which the command ends, which may take further operations
 */
record ChangeVersion(
        VersionHop rung, Optional<VersionStep> step, RestartRules rules, SnapshotTaker snapshots, EtcdVersion target)
        implements ClusterOperation {

    ChangeVersion(VersionHop rung, Optional<VersionStep> step, RestartRules rules, SnapshotTaker snapshots) {
        this(rung, step, rules, snapshots, rung.version());
    }

    @Override
    public String name() {
        return rung.command();
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        VersionStages stages = new VersionStages(cluster, rules);
        RunningCluster running = cluster.etcd();
        return List.of(
                Stage.of(new CheckVersions(running, rung)),
                checkOldData(cluster),
                stages.fetchPrograms(),
                stages.preparePrograms(),
                stages.trialStart(),
                Stage.of(SaveSnapshot.before(
                        rung.version().toString(), cluster, cluster.current(), snapshots, this::made)),
                cluster.updateFileToApply(),
                Stage.of(
                        step.flatMap(VersionStep::log).map(reason -> new SnapshotLog(running, rung.version(), reason))),
                Stage.of(new EnableDowngrade(running, rung.version().minorVersion()))
                        .onlyIf(rung.down()),
                switchMembers(stages),
                Stage.of(cluster.awaitHealthy()),
                Stage.of(new AwaitVersion(running, rung.version())),
                stages.installTools());
    }

    private Stage checkOldData(OperationContext cluster) {
        boolean ends =
                !rung.down() && step.isPresent() && step.get().to().equals(CheckV2Data.FIRST_WITHOUT.minorVersion());
        return Stage.parallel(
                        cluster.current(),
                        layout -> new CheckV2Data(
                                layout.node(),
                                layout.former()
                                        .orElse(layout.node())
                                        .program()
                                        .etcd()
                                        .resolveSibling("etcdutl")))
                .onlyIf(ends);
    }

    private Optional<String> made(EtcdClient client) throws InterruptedException {
        return RunningVersions.probe(client).allRun(rung.version())
                ? Optional.of("all members run " + rung.version())
                : Optional.empty();
    }

    private Stage switchMembers(VersionStages stages) {
        Stage stage = stages.switchMembers();
        return step.isPresent() && !rung.down()
                ? stage.askingBeforeLast(
                        ("the last member is next; after it runs %s, you cannot roll back by only replacing the"
                                        + " binaries, and must use 'cluster downgrade'")
                                .formatted(rung.version()))
                : stage;
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (report.obstacles().none()) {
            cluster.recordApplied();
        }
    }

    @Override
    public List<EtcdVersion> installs(OperationContext cluster) {
        return List.of(target, rung.version());
    }

    @Override
    public Risk risk(PlanReport preview) {
        List<StepOutcome> restarts = preview.outcomes().stream()
                .filter(outcome -> outcome.step().isPausePoint())
                .toList();
        if (!restarts.isEmpty() && restarts.stream().allMatch(outcome -> outcome.before() instanceof StepState.Done)) {
            return ClusterUp.asShown(preview);
        }
        return new Risk.Disruption(
                "each member will be restarted with etcd %s, one at a time".formatted(rung.version()));
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(UnfinishedOperation.of(
                        UnfinishedOperation.Kind.VERSION,
                        new VersionHop(target, rung.direction()).command(),
                        cluster.name())
                .inPhase(
                        target.equals(rung.version()) ? "" : "it is changing to %s first".formatted(rung.version()),
                        false));
    }
}
