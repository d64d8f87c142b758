package dev.quorate.feature.practice.drill;

import dev.quorate.base.failure.FailureException;
import dev.quorate.change.membership.SaveSnapshot;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Saves a snapshot, writes the keys of a drill and causes its disaster. */
record StartDrill(KnownCluster cluster, DrillRecord record, DrillTools tools) implements ClusterOperation {

    @Override
    public String name() {
        return "drill start";
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        DrillRules.requireFit(cluster, record.drill());
        DrillContext drill = new DrillContext(context, record, tools);
        Disaster disaster = record.drill().disaster();
        return Stage.sequence(
                List.of(
                        Stage.parallel(context.current(), DrillRules::checkInPlace),
                        disaster.check(drill),
                        // First: a drill that may not write could never be ended.
                        write(drill, "write keys", DrillKeys.Group.BEFORE_SNAPSHOT),
                        keep(drill, "record drill", "for drill end", () -> record),
                        Stage.of(new SaveSnapshot(
                                drill.here(),
                                drill.snapshot(),
                                context.etcd(),
                                tools.snapshots(),
                                _ -> Optional.empty())),
                        write(drill, "write more keys", DrillKeys.Group.AFTER_SNAPSHOT)),
                disaster.cause(drill),
                List.of(keep(
                        drill,
                        "record time",
                        "for drill check",
                        () -> record.withDisaster(context.tools().clock().instant()))));
    }

    private Stage keep(DrillContext drill, String title, String purpose, Supplier<DrillRecord> content) {
        return Stage.of(DrillStep.once(
                title, drill.here().name(), purpose, () -> content.get().write(cluster.clusterDirectory())));
    }

    private static Stage write(DrillContext drill, String title, DrillKeys.Group group) {
        return drill.calling(
                title,
                DrillKeys.PER_GROUP + " keys under " + drill.keys().prefix(group),
                client -> drill.keys().write(client, group));
    }

    @Override
    public boolean asks() {
        return !DrillRules.isSandbox(cluster);
    }

    @Override
    public Risk risk(PlanReport preview) {
        String name = cluster.name();
        List<String> lines = new ArrayList<>();
        lines.add("this will break %s on purpose: %s"
                .formatted(name, record.drill().text()));
        lines.add("clients may fail until you repair the cluster or run drill end");
        if (record.drill().leavesOnlySnapshot()) {
            lines.add("the repair will lose everything that clients write after the snapshot");
        }
        if (record.drill().disaster() instanceof HostLoss loss) {
            loss.hint(cluster.spec(), record).ifPresent(lines::add);
        }
        return new Risk.Loss(String.join("; ", lines), name);
    }

    /** Another console may have started a drill before this one got the lock. */
    @Override
    public void begin(KnownCluster known) {
        DrillRules.requireNoDrill(known);
    }

    @Override
    public FailureException explained(KnownCluster known, FailureException failure) {
        return DrillRecord.find(cluster.clusterDirectory()).isEmpty()
                ? failure
                : failure.describedAs(
                        failure.failure().withHint("undo the drill's changes: drill end " + cluster.name()));
    }

    /** A drill has its own advice, and stops members on purpose. */
    @Override
    public boolean keepsRunning(NodeSpec member) {
        return false;
    }
}
