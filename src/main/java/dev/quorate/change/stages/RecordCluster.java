package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.identity.ClusterRecord;
import dev.quorate.change.identity.LeftOutMember;
import dev.quorate.change.identity.RecordCopies;
import dev.quorate.change.node.JoiningMember;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
    private final List<LeftOutMember> leftOut;

    /** @param seen empty if the cluster does not run yet, or lacks a member */
    record Found(RecordCopies copies, Optional<ClusterRecord> seen) {}

    /**
     * @param members that the cluster has by then
     * @param leftOut by the recovery that this step is part of
     */
    public RecordCluster(OperationContext cluster, List<NodeLayout> members, List<LeftOutMember> leftOut) {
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
    public String title() {
        return TITLE;
    }

    @Override
    public String target() {
        return cluster.spec().name();
    }

    @Override
    protected Found find() throws InterruptedException {
        return new Found(RecordCopies.read(cluster.home().identity(), hosts), seen());
    }

    /** From the data of a member if none answers: restored data can have users whose passwords are not known here. */
    private Optional<ClusterRecord> seen() throws InterruptedException {
        if (!Node.states(hosts).contains(ServiceStatus.State.RUNNING)) {
            return cluster.cluster().isNew() ? Optional.empty() : onDisk();
        }
        try (EtcdClient client = cluster.etcd(members).connect()) {
            MemberList list = client.membership().list(false);
            long revision = client.keys().range(RangeRequest.HEALTH).header().revision();
            return record(list.header().clusterId(), revision, list.members());
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return onDisk();
        }
    }

    private Optional<ClusterRecord> onDisk() throws InterruptedException {
        for (Node node : hosts) {
            Optional<DataDirectory> data = node.readData()
                    .filter(found -> found.clusterId() != 0 && found.database().isPresent());
            if (data.isPresent()) {
                return data.flatMap(found -> record(
                        found.clusterId(),
                        found.revision(),
                        found.database().orElseThrow().cluster().members()));
            }
        }
        return Optional.empty();
    }

    /** Empty while a member is still to be added. One that has just started may be listed without its name. */
    private Optional<ClusterRecord> record(long clusterId, long revision, List<Member> listed) {
        Map<Long, String> names = new LinkedHashMap<>();
        listed.stream().filter(Member::started).forEach(member -> names.put(member.id(), member.name()));
        for (NodeLayout layout : members) {
            Optional<Member> member = new JoiningMember(layout.node()).among(listed);
            if (member.isEmpty() && layout.joins()) {
                return Optional.empty();
            }
            member.ifPresent(found -> names.put(found.id(), layout.member().name()));
        }
        Instant now = cluster.tools().clock().instant().truncatedTo(ChronoUnit.SECONDS);
        return Optional.of(
                new ClusterRecord(clusterId, cluster.spec().token(), now, now, revision, names, List.of(), leftOut));
    }

    @Override
    protected StepState judge(Found found) {
        if (found.seen().isEmpty()) {
            return StepState.unknownUntil(AwaitHealthy.TITLE);
        }
        Optional<ClusterRecord> earlier = earlier(found);
        boolean everywhere = earlier.filter(record -> record.covers(found.seen().get()))
                .filter(record -> found.copies().here().equals(earlier))
                .filter(record -> hosts.stream()
                        .allMatch(node -> isCurrent(found.copies().onHosts().get(node.name()), record)))
                .isPresent();
        return everywhere ? StepState.done() : StepState.needed("not written down here and on its hosts");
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
        members.forEach(
                layout -> addresses.put(layout.member().name(), layout.member().address()));
        ClusterRecord record = earlier(found)
                .map(earlier -> earlier.followedBy(seen, addresses))
                .orElse(seen);
        RecordCopies.write(record, cluster.home().identity());
        RecordCopies.write(record, hosts);
    }
}
