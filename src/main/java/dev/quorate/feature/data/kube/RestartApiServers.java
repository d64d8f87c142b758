package dev.quorate.feature.data.kube;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/** Restarts the API servers on the hosts of members. */
record RestartApiServers(ApiServers apiServers) implements ClusterOperation {
    static final String NAME = "kube restart";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public void survey(OperationContext cluster) throws InterruptedException {
        apiServers.survey(cluster);
        if (cluster.reached().size() == cluster.all().size()) {
            requireAny(cluster.spec().name());
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(Stage.of(new CheckEtcdServes(cluster.etcd())), apiServers.restart());
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "each API server will be unavailable for a few seconds; running pods are not affected");
    }

    /** Whoever relies on the restart must not be told that it has succeeded. */
    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        report.requireClear();
        requireAny(cluster.spec().name());
    }

    private void requireAny(String cluster) {
        if (apiServers.names().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "no host of %s has an API server static pod that uses this cluster".formatted(cluster),
                    "restart the API servers on their own hosts; to list their addresses, run kube masterleases");
        }
    }

    /** An API server that runs still answers from its cache, but none starts without etcd. */
    private record CheckEtcdServes(RunningCluster cluster) implements CheckStep {
        @Override
        public StepLabel label() {
            return new StepLabel("check quorum", cluster.name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return cluster.probe().quorum()
                    ? StepState.done()
                    : StepState.blocked(
                            "etcd has no quorum, so the API servers could not start",
                            Hint.diagnose("run recover " + cluster.name()));
        }
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
