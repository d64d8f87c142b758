package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.membership.RemovalStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberHashes;
import java.util.List;

/** Undoes what is left of a disaster, and removes the keys and the record of its drill. Repairs are kept. */
record EndDrill(KnownCluster cluster, DrillRecord record, DrillTools tools) implements ClusterOperation {

    @Override
    public String name() {
        return "drill end";
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        DrillContext drill = new DrillContext(context, record, tools);
        Step forget = DrillStep.once(
                "delete record of drill",
                drill.here().name(),
                "the drill's snapshot is kept",
                () -> drill.here().files().delete(cluster.clusterDirectory().drill()));
        boolean removed = cluster.isNew();
        return Stage.sequence(
                List.of(record.drill().disaster().restoreHosts(drill)),
                removed ? List.of() : undo(drill),
                List.of(Stage.of(forget)));
    }

    private List<Stage> undo(DrillContext drill) {
        Disaster disaster = record.drill().disaster();
        String prefix = drill.keys().prefix();
        return Stage.sequence(
                List.of(Stage.parallel(drill.cluster().current(), DrillRules::checkInPlace)),
                disaster.undo(drill),
                List.of(
                        drill.startStopped(),
                        drill.awaitHealthy(),
                        disaster.alarm().map(type -> disarm(drill, type)).orElse(Stage.NONE),
                        drill.calling("delete keys", prefix, client -> DrillKeys.delete(client, prefix))),
                new RemovalStages(drill.cluster(), abandoned(drill.cluster()), false).stages());
    }

    private static Stage disarm(DrillContext drill, Alarm.Type type) {
        return drill.calling("disarm alarm", type + ", if it is raised", client -> {
            List<Alarm> raised = client.maintenance().alarms().alarms().stream()
                    .filter(alarm -> alarm.type() == type)
                    .toList();
            if (type == Alarm.Type.CORRUPT && !raised.isEmpty()) {
                requireSameData(client);
            }
            raised.forEach(client.maintenance()::disarm);
        });
    }

    private static void requireSameData(EtcdClient client) throws InterruptedException {
        switch (MemberHashes.of(client, RunningCluster.probe(client).members(), RunningCluster.PROBE_TIMEOUT)
                .verdict()) {
            case HashVerdict.Same _ -> {}
            case HashVerdict.Different _ ->
                throw OperatorException.of(ExitCode.ERROR, "the members still have different data");
            case HashVerdict.NotCompared unknown ->
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the CORRUPT alarm was not disarmed, because not all members could be compared: "
                                + unknown.text(),
                        Hint.repeat("run 'drill end' again"));
        }
    }

    /** The lost hosts that the cluster no longer uses. The repair could not remove etcd there, so a reboot would start it. */
    private List<NodeLayout> abandoned(OperationContext context) {
        if (!(record.drill().disaster() instanceof HostLoss)
                || !MemberRuntime.of(context.spec()).site().hasSshHosts()) {
            return List.of();
        }
        return new DrillContext(context, record, tools)
                .originalVictims().stream()
                        .filter(old ->
                                context.spec().members().stream().noneMatch(member -> sameHost(member, old.member())))
                        .toList();
    }

    private static boolean sameHost(NodeSpec one, NodeSpec other) {
        return one.address().equals(other.address()) || one.sshHost().equals(other.sshHost());
    }

    @Override
    public FailureException explained(KnownCluster known, FailureException failure) {
        Failure found = failure.failure();
        if (failure.stoppedByOperator() || found.exitCode() == ExitCode.INVALID_INPUT) {
            return failure;
        }
        Hint repair = Hint.diagnose("if you have started a repair, complete it first: recover " + cluster.name());
        return new OperatorException(found.withHint(found.next().plus("; ", repair)), failure);
    }

    @Override
    public boolean asks() {
        return !DrillRules.isSandbox(cluster);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "the remaining damage of the drill " + record.drill().word() + " will be undone as shown");
    }

    /** A drill has its own advice, and stops members on purpose. */
    @Override
    public boolean keepsRunning(NodeSpec member) {
        return false;
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
