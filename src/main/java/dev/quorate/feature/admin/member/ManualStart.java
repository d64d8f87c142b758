package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.runner.RunRequest;
import dev.quorate.change.step.member.RemoveStartGuard;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;

/** After {@code member add}, the operator starts the member without data. If its host has a drop-in against that, it is removed. */
record ManualStart(SharedServices shared) {
    /** The member has been added by then, so a host that cannot be changed is only a warning. */
    void allow(Invocation invocation, PeerUrls urls) throws Exception {
        Optional<String> context = shared.sessions().current().cluster();
        if (context.filter(name -> new ClusterDirectory(shared.stateDirectory().cluster(name)).has(StateFile.IDENTITY))
                .isEmpty()) {
            return;
        }
        try {
            // Only this part may begin again, because the member must not be added twice.
            CommandRestart.around(_ -> removeDropIn(invocation, urls)).run(invocation);
        } catch (OperatorException e) {
            invocation.note("warning: the host may refuse to start the new member without data; if so, the journal on"
                    + " the host shows what to delete: " + e.failure().what());
        }
    }

    private void removeDropIn(Invocation invocation, PeerUrls urls) throws Exception {
        KnownCluster cluster = shared.clusterChoice().current();
        List<NodeSpec> hosts = cluster.spec().members().stream()
                .filter(member -> urls.list().stream().anyMatch(url -> member.isAt(new Endpoint(url).host())))
                .toList();
        if (!MemberRuntime.of(cluster.spec()).installation().installsOnHosts() || hosts.isEmpty()) {
            return;
        }
        RunRequest removal = RunRequest.of(invocation, cluster, new RemoveDropIn(hosts));
        if (shared.operations().run(removal.reportingTo(PlanListener.NONE)).changes() > 0) {
            invocation.note(
                    "the new member is now allowed to start without data; after it has joined, run 'cluster guard %s'"
                            .formatted(cluster.spec().name()));
        }
    }

    private record RemoveDropIn(List<NodeSpec> members) implements ClusterOperation {
        @Override
        public String name() {
            return "member add";
        }

        @Override
        public boolean isRepair() {
            return true;
        }

        @Override
        public List<NodeSpec> hosts(ClusterSpec cluster) {
            return members;
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            return List.of(Stage.parallel(cluster.reached(), member -> new RemoveStartGuard(member.node())));
        }

        @Override
        public Risk risk(PlanReport preview) {
            return ClusterUp.asShown(preview);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.UNRESTRICTED;
        }
    }
}
