package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a member, or resumes it if it was paused. The members of a new cluster are started together, because none is ready
 * before a majority runs.
 */
public final class StartMember extends InformedStep<StartMember.Found> implements ReturningStep, GuardedStep {

    static final String TITLE = "start member";

    private final Node node;
    private final Optional<RunningCluster> cluster;
    private final List<Node> peers;
    private final StartPrecautions precautions;
    private boolean started;
    private Optional<String> unchecked = Optional.empty();
    private final List<String> notCompared = new CopyOnWriteArrayList<>();
    private Optional<String> notLasting = Optional.empty();

    /** The state of the service, whether it will start by itself, why it must not be started, and what protects its data if no other member has it. */
    record Found(State state, boolean pending, Optional<StepState.Blocked> refusal, OnlyCopy onlyCopy) {}

    /** @param cluster the cluster, whose data is compared with that of the member */
    public StartMember(Node node, RunningCluster cluster) {
        this(node, Optional.of(cluster), List.of());
    }

    private StartMember(Node node, Optional<RunningCluster> cluster, List<Node> members) {
        this.node = node;
        // Those whose settings cannot be changed have no guard, and can have started without their data.
        this.peers = members.stream()
                .filter(peer -> !peer.runtime().owner().allows(OwnerTask.CONFIGURE)
                        && !peer.name().equals(node.name()))
                .toList();
        this.cluster = cluster;
        this.precautions = new StartPrecautions(node);
    }

    /** For one of {@code members}, whose files are compared with its own where that can matter. */
    public static StartMember among(List<Node> members, Node node, RunningCluster cluster) {
        return new StartMember(node, Optional.of(cluster), members);
    }

    /** For a member whose data the same plan has just restored, or that has none yet: it has no writes that the others lack. */
    public static StartMember withNewData(Node node) {
        return new StartMember(node, Optional.empty(), List.of());
    }

    @Override
    public Optional<RunningCluster> returnedTo() {
        return cluster.filter(_ -> started && node.joined());
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    /**
     * All members of a stage are compared with the cluster before the first starts: those that it starts may need the votes of the
     * others before they answer. A member that is refused goes last and is compared again, as paused ones have been resumed by then.
     */
    @Override
    public int turn() throws InterruptedException {
        if (foresee().refusal().isEmpty()) {
            return 0;
        }
        inspect(); // uses up the result
        return 1;
    }

    @Override
    protected Found find() throws InterruptedException {
        ServiceStatus status = node.status();
        State state = status.state();
        if (state == State.RUNNING && cluster.isPresent() && !started && precautions.hangs()) {
            state = State.DEAD;
        }
        if (state != State.RUNNING && !started && isExcluded()) {
            return new Found(state, status.startPending(), Optional.of(excluded()), OnlyCopy.SAFE);
        }
        boolean down = state == State.DEAD || state == State.STOPPED;
        if (!down || started) {
            return new Found(state, status.startPending(), Optional.empty(), OnlyCopy.SAFE);
        }
        survey();
        Optional<StepState.Blocked> erasure = UnitHook.refusalOfErasure(node);
        if (erasure.isPresent() || !node.joined()) {
            return new Found(state, status.startPending(), erasure, OnlyCopy.SAFE);
        }
        Optional<StepState.Blocked> refusal = refusal();
        OnlyCopy copy = refusal.isEmpty() && isAlone()
                ? OnlyCopy.of(node, state, cluster.orElseThrow().name())
                : OnlyCopy.SAFE;
        return new Found(state, status.startPending(), refusal.or(copy::refusal), copy);
    }

    /** Then {@link OnlyCopy} examines all of its data. */
    private boolean isAlone() {
        return cluster.filter(all -> all.settings().endpoints().size() == 1).isPresent();
    }

    private void survey() throws InterruptedException {
        node.host()
                .survey(List.of(
                        () -> UnitHook.refusalOfErasure(node),
                        () -> node.files().exists(node.data()),
                        new LogGuard(node)::refusalIfMissing,
                        () -> TakeOutOfService.refusalOfStart(node),
                        new StartGuard(node)::exists));
    }

    /**
     * Refuses to start a member without the data that the cluster relies on: it would have lost what it acknowledged, and
     * etcd panics or loses writes (etcd issues 13509, 10254).
     */
    private Optional<StepState.Blocked> refusal() throws InterruptedException {
        if (!node.files().exists(node.data())) {
            return Optional.of(new StepState.Blocked(
                    node.name() + " has no data in " + node.dataDirectory()
                            + ", although it is a member of the cluster",
                    Hint.diagnose("run 'recover' to see how to rebuild the member")));
        }
        Optional<StepState.Blocked> withoutLog = new LogGuard(node).refusalIfMissing();
        if (withoutLog.isPresent() || cluster.isEmpty()) {
            return withoutLog;
        }
        Optional<StepState.Blocked> differs = TakeOutOfService.refusalOfStart(node);
        if (differs.isPresent()) {
            return differs;
        }
        Optional<StepState.Blocked> byHost = node.runtime().isolation().refusalOfStart(node);
        if (byHost.isPresent()) {
            return byHost;
        }
        notCompared.clear();
        var data = new StoppedData(node, cluster.get(), RunningCluster.PROBE_TIMEOUT, notCompared::add);
        Optional<StepState.Blocked> unreadable = data.refusalOfUnreadable();
        if (unreadable.isPresent()) {
            return unreadable;
        }
        Optional<StepState.Blocked> byLog =
                isAlone() ? Optional.empty() : OnDemandHost.unlessSpared(new LogGuard(node)::refusalIfShort);
        Optional<StepState.Blocked> byData = data.refusal().or(() -> byLog);
        if (byData.isEmpty() && !isAlone()) {
            byData = data.refusalOfCopy();
        }
        return byData.isPresent() ? byData : data.refusalAmong(peers);
    }

    /** With others, it would form the old cluster again. A fenced host has the record of the recovery itself. */
    private boolean isExcluded() throws InterruptedException {
        if (cluster.isEmpty()) {
            return false;
        }
        return cluster.get().exclusions().include(node)
                || (node.joined()
                        && RecordCopies.on(node)
                                .filter(record -> record.leavesOut(node))
                                .isPresent());
    }

    private StepState.Blocked excluded() {
        return new StepState.Blocked(
                node.name() + " was excluded from a recovery, and must not start with the data of the old cluster",
                Hint.diagnose("run 'recover' to see how to add the member again"));
    }

    /** Refuses to end a process that could not start again with its data. A deleted file exists only while etcd has it open. */
    static Optional<StepState.Blocked> refusalOfRestart(Node node) throws InterruptedException {
        boolean deleted = node.joined() && OpenFiles.of(node).mayHaveDeletedData();
        if (deleted && !node.files().exists(node.database())) {
            return Optional.of(new StepState.Blocked(
                    "the database of %s is missing although etcd is running, so a restart would lose its data"
                            .formatted(node.name()),
                    Hint.diagnose("run 'recover' to see how to keep the data")));
        }
        Optional<StepState.Blocked> byHook = UnitHook.refusal(node);
        var log = new LogGuard(node);
        Optional<StepState.Blocked> refusal = byHook.isPresent() ? byHook : log.refusalIfMissing();
        return refusal.isPresent() || !deleted ? refusal : log.refusalIfShort();
    }

    @Override
    protected StepState judge(Found found) throws InterruptedException {
        if (started && (found.state() == State.DEAD || found.state() == State.STOPPED)) {
            throw new StartRequirements(node)
                    .explain(new OperatorException(new Failure(
                            node.name() + " has exited: " + LogReason.of(node)
                                    + notes().stream().map("; "::concat).collect(Collectors.joining()),
                            Hint.NONE,
                            ExitCode.ERROR,
                            Refusal.PROCESS_EXITED)));
        }
        if (found.refusal().isPresent()) {
            return found.refusal().get();
        }
        return switch (found.state()) {
            case RUNNING -> StepState.done("running");
            case PAUSED -> StepState.needed("its process is paused, and will be resumed");
            case STOPPED -> needed(found, found.pending() ? "about to start" : "stopped");
            case DEAD -> needed(found, found.pending() ? "exited, and about to be restarted" : "not running");
        };
    }

    private StepState needed(Found found, String why) {
        return found.onlyCopy()
                .needed(why + notCompared.stream().map("; "::concat).collect(Collectors.joining()));
    }

    @Override
    protected void change(Found found) throws InterruptedException {
        if (found.refusal().isPresent()) {
            throw found.refusal().get().failure();
        }

        if (found.state() == State.PAUSED) {
            node.services().resume(node.service());
            return;
        }
        found.onlyCopy().keep();
        unchecked = found.onlyCopy().note(node.name());
        if (found.state() == State.DEAD) {
            notLasting = node.services().lastExit(node.service()).flatMap(ProcessExit::recurrence);
        }
        new StartGuard(node).allowStart();
        try {
            precautions.beforeStart(cluster.isPresent() && node.joined());
            node.services().start(node.service());
        } catch (OperatorException e) {
            throw new StartRequirements(node).explain(e);
        }
        started = true;
        precautions.finishStart(peers);
    }

    @Override
    public List<String> notes() {
        return Stream.of(unchecked.stream(), notCompared.stream(), notLasting.stream(), precautions.notes().stream())
                .flatMap(each -> each)
                .toList();
    }
}
