package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.membership.LeaveStages;
import dev.quorate.change.membership.RemovalStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ServiceOutage;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.Obstacles;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes a cluster, or one of its members, from its hosts.
 *
 * @param member empty for the whole cluster
 * @param purge whether to delete the data instead of moving it aside
 * @param snapshots saves the data before a single member leaves
 * @param gone receives the name of the cluster once all of it is removed
 */
record ClusterDown(
        ClusterSpec spec, Optional<NodeSpec> member, boolean purge, SnapshotTaker snapshots, Consumer<String> gone)
        implements ClusterOperation {

    /**
     * @param last whether the operator allows removing the last member
     * @throws OperatorException if the member is the last one, so that removing it would end the cluster
     */
    void requireOthers(boolean last) {
        if (member.isPresent() && spec.members().size() == 1 && !last) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is the last member of %s, so removing it would destroy the cluster"
                            .formatted(member.get().name(), spec.name()),
                    "add --last to remove it anyway");
        }
    }

    @Override
    public String name() {
        return "cluster down";
    }

    /** If a host cannot be reached, the record of members stays as it is, because not all have been removed. */
    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<NodeLayout> leaving = cluster.reached();
        boolean allReached = leaving.size() == hosts(spec).size();
        return Stage.sequence(
                removal(cluster),
                List.of(
                        Stage.of(cluster.remember(staying(cluster))).onlyIf(allReached),
                        Stage.of(new DeleteRecords(cluster.tools().here(), cluster.clusterDirectory()))
                                .onlyIf(allReached && member.isEmpty())));
    }

    /** A single member leaves the cluster first, if other members stay. */
    private List<Stage> removal(OperationContext cluster) {
        List<NodeLayout> others = staying(cluster.all());
        if (member.isEmpty() || others.isEmpty() || cluster.reached().isEmpty()) {
            RemovalStages removal = new RemovalStages(cluster, cluster.reached(), purge);
            return Stage.sequence(List.of(removal.checkData()), removal.stages());
        }
        return new LeaveStages(cluster, cluster.reached().getFirst(), others, snapshots).clearingTheHost(purge);
    }

    private List<NodeLayout> staying(List<NodeLayout> members) {
        return members.stream().filter(layout -> !leaves(layout.member())).toList();
    }

    /** The members that stay on record; none if the whole cluster is removed. */
    private List<String> staying(OperationContext cluster) {
        return staying(cluster.all()).stream()
                .filter(layout -> !layout.joins())
                .map(layout -> layout.member().name())
                .toList();
    }

    private boolean leaves(NodeSpec each) {
        return member.isEmpty() || member.get().equals(each);
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return cluster.members().stream().filter(this::leaves).toList();
    }

    @Override
    public RecordUse recordUse() {
        return RecordUse.REMOVAL;
    }

    @Override
    public boolean needs(NodeSpec host, KnownCluster cluster) {
        return false;
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        return member.isPresent() && spec.members().size() > 1
                ? AddressChange.without(cluster.cluster(), member.get()).stream()
                        .toList()
                : List.of(ServiceOutage.PERMANENT);
    }

    @Override
    public Risk risk(PlanReport preview) {
        requireNoRefusal(preview);
        String what = member.map(each -> "member " + each.name() + " of " + spec.name())
                .orElse("cluster " + spec.name());
        String data = purge ? "its data will be deleted" : "its data will be moved aside";
        Set<String> out = preview.obstacles().targets();
        String except = out.isEmpty() ? "" : ", except " + String.join(", ", out);
        return new Risk.Loss(
                "%s will be removed from its hosts%s; %s".formatted(what, except, data),
                member.map(NodeSpec::name).orElse(spec.name()));
    }

    private static void requireNoRefusal(PlanReport preview) {
        if (preview.obstacles().outcomes().stream().anyMatch(StepOutcome::refused)) {
            preview.requireClearAsShown();
        }
    }

    @Override
    public boolean keepsRunning(NodeSpec other) {
        return member.isPresent() && !member.get().name().equals(other.name());
    }

    /** Adds what to do if the member's host does not come back. */
    @Override
    public FailureException explained(KnownCluster known, FailureException failure) {
        if (member.isEmpty() || !failure.failure().exitCode().equals(Obstacles.UNSEEN)) {
            return failure;
        }
        String name = member.get().name();
        return new OperatorException(failure.failure()
                .withHint("run the command again when the host is reachable; if the host is permanently lost, run:"
                        + " cluster shrink " + name));
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (member.isEmpty() && report.obstacles().none()) {
            gone.accept(spec.name());
        }
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }

    @Override
    public boolean keepsHost(NodeSpec other) {
        return !leaves(other);
    }
}
