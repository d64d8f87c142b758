package dev.quorate.change.records;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the running cluster here and on the hosts that can be worked on. A higher revision alone is no reason to write, or no
 * plan would ever be complete.
 */
public final class RecordCluster extends InformedStep<RecordCluster.Found> {
    public static final String TITLE = "record cluster ID";

    private final OperationContext cluster;
    private final List<NodeLayout> members;
    private final List<Node> hosts;
    private final List<ExcludedMember> leftOut;

    /** @param seen empty if the cluster does not run yet, or lacks a member */
    record Found(RecordCopies copies, Optional<ClusterRecord> seen) {}

    /**
     * @param members that the cluster has by then
     * @param leftOut by the recovery that this step is part of
     */
    public RecordCluster(OperationContext cluster, List<NodeLayout> members, List<ExcludedMember> leftOut) {
        this.cluster = cluster;
        this.members = List.copyOf(members);
        this.leftOut = List.copyOf(leftOut);
        Set<NodeSpec> specs = members.stream().map(NodeLayout::member).collect(Collectors.toSet());
        this.hosts = cluster.reached().stream()
                .filter(layout -> specs.contains(layout.member()))
                .map(NodeLayout::node)
                .toList();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, cluster.name());
    }

    @Override
    protected Found find() throws InterruptedException {
        try (var seen = Pending.of(cluster.isDistant(), new PresentCluster(cluster, members, hosts, leftOut)::read)) {
            return new Found(RecordCopies.read(cluster.clusterDirectory(), hosts), seen.get());
        }
    }

    @Override
    protected StepState judge(Found found) {
        if (found.seen().isEmpty()) {
            return StepState.unknownUntil(AwaitHealthy.TITLE, "the cluster has not reported its ID and members");
        }
        Optional<ClusterRecord> earlier = earlier(found);
        boolean everywhere = earlier.filter(record -> record.covers(found.seen().get()))
                .filter(record -> found.copies().here().equals(earlier))
                .filter(record -> hosts.stream()
                        .allMatch(node -> isCurrent(found.copies().onHosts().get(node.name()), record)))
                .isPresent();
        return everywhere ? StepState.done() : StepState.needed("not recorded on this machine and on all hosts yet");
    }

    private static boolean isCurrent(@Nullable ClusterRecord copy, ClusterRecord newest) {
        return copy != null && copy.since().equals(newest.since());
    }

    /** Not that of an earlier cluster on the same hosts, which has the same ID if it was built from the same file. */
    private Optional<ClusterRecord> earlier(Found found) {
        ClusterRecord seen = found.seen().orElseThrow();
        boolean built = members.stream().noneMatch(NodeLayout::joined);
        return found.copies()
                .newest()
                .filter(record ->
                        !built || (record.clusterId() == seen.clusterId() && record.revision() <= seen.revision()));
    }

    @Override
    protected void change(Found found) throws InterruptedException {
        ClusterRecord seen = found.seen().orElseThrow();
        Map<String, String> addresses = new LinkedHashMap<>();
        members.forEach(layout -> addresses.put(layout.name(), layout.member().address()));
        ClusterRecord record = earlier(found)
                .map(earlier -> earlier.followedBy(seen, addresses))
                .orElse(seen);
        RecordCopies.write(record, cluster.clusterDirectory());
        RecordCopies.write(record, hosts);
    }
}
