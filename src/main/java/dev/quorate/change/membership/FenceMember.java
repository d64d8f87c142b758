package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stops a member that a recovery has left out, and keeps it from starting at boot: with others it would form the old cluster again.
 * Its data stays where it is. A host that cannot be inspected is only a warning, as it is usually gone for good, unless
 * clients can still connect to its member.
 */
public final class FenceMember implements GuardedStep {
    public static final String TITLE = "fence old member";

    private final ExcludedMember member;
    private final Node node;
    private final Supplier<RunningCluster> etcd;
    private final Supplier<Optional<ClusterRecord>> record;
    private volatile boolean reached;
    private MovedData moved = _ -> Optional.empty();

    /** The data that a recovery has found on the host at a member's new address. */
    @FunctionalInterface
    public interface MovedData {
        Optional<DataDirectory> of(String member) throws InterruptedException;
    }

    /** @param record of the recovered cluster, once there is one */
    public FenceMember(OperationContext cluster, ExcludedMember member, Supplier<Optional<ClusterRecord>> record) {
        this(member, nodeOf(member, cluster), cluster::etcd, record);
    }

    FenceMember(
            ExcludedMember member, Node node, Supplier<RunningCluster> etcd, Supplier<Optional<ClusterRecord>> record) {
        this.member = member;
        this.node = node;
        this.etcd = etcd;
        this.record = record;
    }

    private static Node nodeOf(ExcludedMember member, OperationContext cluster) {
        NodeSpec host = cluster.spec()
                .member(member.name())
                .filter(known -> known.address().equals(member.address()))
                .orElseGet(() -> NodeSpec.of(member.name(), member.address()));
        return cluster.layout(host, MemberSettings.State.NEW).node();
    }

    /** Fences {@code members} by the record of this machine. */
    public static Stage all(OperationContext cluster, List<ExcludedMember> members) {
        return all(cluster, members, _ -> Optional.empty());
    }

    public static Stage all(OperationContext cluster, List<ExcludedMember> members, MovedData moved) {
        Supplier<Optional<ClusterRecord>> record = () -> RecordCopies.in(cluster.clusterDirectory());
        return Stage.parallel(members, member -> new FenceMember(cluster, member, record).knowing(moved));
    }

    FenceMember knowing(MovedData data) {
        moved = data;
        return this;
    }

    /** Fences the members on record whose hosts an operation has reached anyway. */
    public static Stage reached(OperationContext cluster) {
        return all(
                cluster,
                RecordCopies.in(cluster.clusterDirectory()).stream()
                        .flatMap(record -> record.leftOut().stream())
                        .filter(member -> cluster.joining().stream()
                                .map(NodeLayout::member)
                                .anyMatch(host -> host.name().equals(member.name())
                                        && host.address().equals(member.address())))
                        .toList());
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, member.name());
    }

    public ExcludedMember member() {
        return member;
    }

    public Node node() {
        return node;
    }

    /** Whether its host has answered the last inspection. */
    public boolean wasReached() {
        return reached;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try {
            reached = false;
            boolean fenced = node.status().inactive()
                    && !node.runtime().lifeCycle().startsAtBoot(node)
                    && RecordCopies.on(node).filter(this::names).isPresent();
            StepState state = fenced ? stopped() : unfenced();
            reached = true;
            return state;
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.VOLUME_IN_USE) {
                throw e;
            }
            return uninspected(e.failure());
        }
    }

    /** What is at the member's client port. */
    private enum ClientPort {
        CLOSED,
        /** This machine has nothing to connect with, which must not keep it from stopping the member over SSH. */
        UNCHECKED,
        /** It accepts connections, but does not say who it is. */
        UNIDENTIFIED,
        OLD_MEMBER,
        OTHER_MEMBER
    }

    private ClientPort clientPort() {
        Endpoint endpoint = new Endpoint(member.endpoint());
        try (EtcdClient client = etcd.get().connect()) {
            return client.listens(endpoint) ? identify(client.at(endpoint)) : ClientPort.CLOSED;
        } catch (OperatorException e) {
            Tolerated.failure("check " + member.endpoint(), e);
            return ClientPort.UNCHECKED;
        }
    }

    private ClientPort identify(EtcdClient client) {
        try {
            ResponseHeader sender = client.membership().list(false).header();
            if (record.get().isEmpty()) {
                return ClientPort.UNIDENTIFIED;
            }
            return isOld(sender.clusterId(), sender.memberId()) ? ClientPort.OLD_MEMBER : ClientPort.OTHER_MEMBER;
        } catch (OperatorException e) {
            return ClientPort.UNIDENTIFIED;
        }
    }

    /** A failed login does not show that a host is off. Its client port shows whether the member can do harm now. */
    private StepState uninspected(Failure why) throws InterruptedException {
        return switch (clientPort()) {
            case CLOSED, UNCHECKED, OTHER_MEMBER ->
                hasMovedWithItsData()
                        ? StepState.done("its host has a new address")
                        : StepState.done(
                                "skipped",
                                List.of(
                                        "the old etcd at %s was not fenced (stopped and disabled). Keep that host off; if it does come back, run 'recover fence'. Cause: %s"
                                                .formatted(member.address(), why.what())));
            case OLD_MEMBER, UNIDENTIFIED ->
                StepState.blocked(
                        "clients can still connect to %s at %s, and Quorate could not stop etcd on that host: %s"
                                .formatted(member.name(), member.endpoint(), why.what()),
                        Hint.fix("stop and disable etcd on that host, or power the host off")
                                .plus(", then ", Hint.repeat("run this command again")));
        };
    }

    /** Then the old address has no host that could come back. */
    private boolean hasMovedWithItsData() throws InterruptedException {
        try {
            return moved.of(member.name()).filter(this::isOld).isPresent();
        } catch (OperatorException _) {
            return false;
        }
    }

    /**
     * Stopping the service does not end an etcd that somebody has started by hand. Silence is only a warning here, as a proxy
     * accepts connections without a member behind it.
     */
    private StepState stopped() {
        return switch (clientPort()) {
            case CLOSED, OTHER_MEMBER -> StepState.done("fenced");
            case UNCHECKED ->
                StepState.done(
                        "the service is stopped",
                        List.of("this machine cannot check whether another etcd process still listens at "
                                + member.endpoint()));
            case OLD_MEMBER ->
                StepState.blocked(
                        "%s still responds at %s as a member of the old cluster, although its service is stopped"
                                .formatted(member.name(), member.endpoint()),
                        "stop the etcd process on that host, then run 'recover fence'");
            case UNIDENTIFIED ->
                StepState.done(
                        "the service is stopped",
                        List.of(member.endpoint()
                                + " still accepts connections. If the process that listens there is etcd, stop it"));
        };
    }

    private boolean isOld(long clusterId, long memberId) {
        return record.get()
                .filter(known -> known.retires(member.name(), clusterId, memberId))
                .isPresent();
    }

    private boolean names(ClusterRecord found) {
        return found.leftOut().stream().anyMatch(member::isSameAs);
    }

    private StepState unfenced() throws InterruptedException {
        if (oldData().isEmpty()) {
            return StepState.done("has no data of the old cluster");
        }
        Optional<StepState.Blocked> erasure = UnitHook.refusalOfLastStop(node);
        if (erasure.isPresent()) {
            return erasure.get();
        }
        return StepState.needed(
                "it has data of the old cluster, which is kept in " + node.dataDirectory(),
                Stream.concat(node.runtime().lifeCycle().disabling(node).stream(), Stream.of("stop etcd"))
                        .toList());
    }

    /** Its data, unless that is of the recovered cluster or of one that has nothing to do with it. */
    public Optional<DataDirectory> oldData() throws InterruptedException {
        return node.readData().filter(this::isOld);
    }

    private boolean isOld(DataDirectory data) {
        return (member.clusterId() != 0 || isCalledSo(data)) && isOld(data.clusterId(), data.memberId());
    }

    private boolean isCalledSo(DataDirectory data) {
        return data.database().stream()
                .flatMap(database -> database.cluster().members().stream())
                .anyMatch(listed ->
                        listed.id() == data.memberId() && listed.name().equals(member.name()));
    }

    @Override
    public void apply() throws InterruptedException {
        Optional<StepState.Blocked> erasure = UnitHook.refusalOfLastStop(node);
        if (erasure.isPresent()) {
            throw erasure.get().failure();
        }
        try {
            if (node.runtime().lifeCycle().startsAtBoot(node)) {
                node.runtime().lifeCycle().disable(node);
            }
        } finally {
            // Also if it cannot be disabled, as on a read-only disk.
            StopMember.regardlessOfQuorum(node).apply();
        }
        RecordCopies.write(record.get().orElseThrow(), List.of(node));
    }
}
