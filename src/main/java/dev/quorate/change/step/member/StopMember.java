package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * Stops a member. If it is the leader, etcd itself moves the leadership to another member before it ends. Each way to make
 * this step says what becomes of the quorum.
 */
public final class StopMember implements GuardedStep {

    public static final String TITLE = "stop member";

    private final Node node;
    private final Optional<RunningCluster> cluster;
    private final Purpose purpose;
    private final DeletedDatabases deleted;

    private enum Purpose {
        SINGLE,
        AFTER_REMOVAL,
        OUTAGE
    }

    private StopMember(Node node, Optional<RunningCluster> cluster, Purpose purpose) {
        this(node, cluster, purpose, new DeletedDatabases(List.of()));
    }

    private StopMember(Node node, Optional<RunningCluster> cluster, Purpose purpose, DeletedDatabases deleted) {
        this.node = node;
        this.cluster = cluster;
        this.purpose = purpose;
        this.deleted = deleted;
    }

    /** Refuses if {@code cluster} would have no quorum without the member. */
    public static StopMember keepingQuorum(Node node, RunningCluster cluster) {
        return new StopMember(node, Optional.of(cluster), Purpose.SINGLE);
    }

    /** Like {@link #keepingQuorum}, but waits for an earlier {@link RemoveMember}, after which fewer votes are needed. */
    public static StopMember afterRemoval(Node node, RunningCluster others) {
        return new StopMember(node, Optional.of(others), Purpose.AFTER_REMOVAL);
    }

    /** For the end of a whole cluster, or an etcd that has no vote in it. */
    public static StopMember regardlessOfQuorum(Node node) {
        return new StopMember(node, Optional.empty(), Purpose.SINGLE);
    }

    /** For an outage that the operator has agreed to. Refuses if the cluster could not be started again. */
    public static StopMember forOutage(Node node, DeletedDatabases ofAll) {
        return new StopMember(node, Optional.empty(), Purpose.OUTAGE, ofAll);
    }

    /** The state of a step that can make {@code changes} only when its member has stopped. */
    public static StepState awaited(List<Change> changes) {
        return new StepState.UnknownUntil(
                TITLE, "etcd is running, and something else may have started it again", "", changes);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState.Blocked> noReturn =
                purpose == Purpose.AFTER_REMOVAL ? refusalOfPossibleLoss() : refusalOfLoss();
        if (noReturn.isEmpty()) {
            noReturn = refusalOfStop(node);
        }
        if (noReturn.isPresent()) {
            return noReturn.get();
        }
        ServiceStatus status = node.status();

        Optional<StepState> copy =
                purpose == Purpose.OUTAGE ? DeletedDatabases.inspect(node, status) : Optional.empty();
        if (copy.isPresent()) {
            return copy.get();
        }
        return switch (status.state()) {
            case RUNNING ->
                refusal()
                        .<StepState>map(refusal -> purpose == Purpose.AFTER_REMOVAL
                                ? new StepState.UnknownUntil(
                                        RemoveMember.TITLE,
                                        "the member is still in the member list",
                                        "running",
                                        List.of())
                                : refusal)
                        .orElse(StepState.needed("running"));
            case PAUSED -> StepState.needed("paused");
            case STOPPED, DEAD ->
                status.startPending()
                        ? StepState.needed(node.runtime().lifeCycle().starter(node) + " is about to start etcd")
                        : StepState.done("not running");
        };
    }

    static Optional<StepState.Blocked> refusalOfStop(Node node) throws InterruptedException {
        return node.services().refusalOfStop(node.service()).map(why -> new StepState.Blocked(why.what(), why.next()));
    }

    /** The check before the removal ignores an inspection that fails, but not one that refuses. */
    private Optional<StepState.Blocked> refusalOfPossibleLoss() throws InterruptedException {
        try {
            return refusalOfLoss();
        } catch (OperatorException e) {
            return Optional.of(new StepState.Blocked(
                    "it is not known whether stopping %s would delete its data: %s"
                            .formatted(node.name(), e.failure().what()),
                    Hint.AGAIN));
        }
    }

    /** A member that may start again must survive that too. */
    private Optional<StepState.Blocked> refusalOfLoss() throws InterruptedException {
        boolean outage = purpose == Purpose.OUTAGE;
        Optional<StepState.Blocked> erasure =
                outage || cluster.isPresent() ? UnitHook.refusalOfErasure(node) : UnitHook.refusalOfLastStop(node);
        return erasure.isPresent() || !outage
                ? erasure
                : node.runtime().lifeCycle().refusalOfOutage(node);
    }

    private Optional<StepState.Blocked> refusal() throws InterruptedException {
        return probe().flatMap(this::refusal);
    }

    /** Empty if the vote of the member does not matter. */
    private Optional<ClusterState> probe() throws InterruptedException {
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = cluster.get().connect()) {
            boolean removed = purpose == Purpose.AFTER_REMOVAL
                    && new JoiningMember(node)
                            .among(RunningCluster.members(client))
                            .isEmpty();
            return removed ? Optional.empty() : Optional.of(cluster.get().afterElection(client));
        }
    }

    private Optional<StepState.Blocked> refusal(ClusterState state) {
        Optional<MemberConflict> unclear = MemberConflict.unclearName(new JoiningMember(node), state.listed());
        if (unclear.isPresent()) {
            return unclear.map(MemberConflict::blocked);
        }
        QuorumPolicy.Decision stop = QuorumPolicy.mayStop(state, node.nameIn(state));
        return stop.allowed() ? Optional.empty() : Optional.of(stop.refusal());
    }

    private Optional<ClusterState> count() throws InterruptedException {
        Optional<ClusterState> state = node.state() == State.RUNNING ? probe() : Optional.empty();
        state.flatMap(this::refusal).ifPresent(refusal -> {
            throw refusal.failure();
        });
        return state;
    }

    /** Asks again: other steps call this without an inspection, and the operator may have been asked since the last. */
    @Override
    public void apply() throws InterruptedException {
        stopAfter(guard());
    }

    /** Like {@link #apply}, for a leader that would wait 7 s for a successor. All that it acknowledged is in its log. */
    public void kill() throws InterruptedException {
        prepare();
        guard().before(() -> node.services().killAndStop(node.service()));
    }

    /** Like {@link #apply}, for a caller that counts the votes in its own way. */
    void stopAfter(RecentCheck check) throws InterruptedException {
        prepare();
        check.before(() -> node.services().stop(node.service()));
    }

    private RecentCheck guard() {
        return cluster.map(all -> new StopGuard(all, this::count).check()).orElseGet(StopGuard::ofLock);
    }

    /** In an outage, no running member remains that has the data. */
    private void prepare() throws InterruptedException {
        Optional<StepState.Blocked> refusal = refusalOfLoss();
        if (refusal.isPresent()) {
            throw refusal.get().failure();
        }
        deleted.keep();
    }
}
