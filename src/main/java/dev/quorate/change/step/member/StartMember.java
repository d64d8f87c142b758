package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.node.LogReason;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Starts a member, or resumes it if it was paused. The members of a new cluster are started together, because none is ready
 * before a majority runs.
 */
public final class StartMember extends InformedStep<StartMember.Found> {

    static final String TITLE = "start member";

    /** Members that wait for the vote of this one accept connections and do not answer, so this time is often used up. */
    private static final Duration TO_ASK_THE_OTHERS = Duration.ofSeconds(3);

    private final Node node;
    private final Optional<RunningCluster> cluster;
    private boolean started;

    /** The state of the service, and why it must not be started. */
    record Found(State state, Optional<StepState.Blocked> refusal) {}

    /** @param cluster the cluster, whose data is compared with that of the member */
    public StartMember(Node node, RunningCluster cluster) {
        this(node, Optional.of(cluster));
    }

    private StartMember(Node node, Optional<RunningCluster> cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    /** For a member whose data the same plan has just restored, or that has none yet: it has no writes that the others lack. */
    public static StartMember withNewData(Node node) {
        return new StartMember(node, Optional.empty());
    }

    @Override
    public String title() {
        return TITLE;
    }

    @Override
    public String target() {
        return node.name();
    }

    @Override
    public int turn() throws InterruptedException {
        foresee();
        return super.turn();
    }

    @Override
    protected Found find() throws InterruptedException {
        State state = node.state();
        boolean down = state == State.DEAD || state == State.STOPPED;
        return new Found(state, down && node.joined() && !started ? refusal() : Optional.empty());
    }

    /**
     * Refuses to start a member without the data that the cluster relies on: it would have lost what it acknowledged, and
     * etcd panics or loses writes (etcd issues 13509, 10254).
     */
    private Optional<StepState.Blocked> refusal() throws InterruptedException {
        if (node.host().files().stat(node.data()).isEmpty()) {
            return Optional.of(new StepState.Blocked(
                    "the cluster needs the data of " + node.name() + ", but there is none in " + node.dataDirectory(),
                    "run recover to see how to rebuild it"));
        }
        Optional<StepState.Blocked> withoutLog = withoutLog(node);
        if (withoutLog.isPresent() || cluster.isEmpty()) {
            return withoutLog;
        }
        StepState compared = new CheckStoppedData(List.of(node), cluster.get()).inspect(TO_ASK_THE_OTHERS);
        return compared instanceof StepState.Blocked blocked ? Optional.of(blocked) : Optional.empty();
    }

    /**
     * Refuses a member that has a database and no write-ahead log. etcd would begin a new log and skip its entries as already
     * applied. A member that has not joined yet is exempt: etcd creates the database first, also when its first start fails.
     */
    static Optional<StepState.Blocked> withoutLog(Node node) throws InterruptedException {
        HostFiles files = node.host().files();
        if (!node.joined()
                || files.list(node.logDirectory()).stream().anyMatch(name -> name.endsWith(".wal"))
                || files.stat(node.data().resolve("snap").resolve("db")).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "%s has a database, but no write-ahead log in %s".formatted(node.name(), node.logDirectory()),
                "is the disk of the log mounted? If the log is lost, run recover to see how to keep the data"));
    }

    @Override
    protected StepState judge(Found found) throws InterruptedException {
        if (started && (found.state() == State.DEAD || found.state() == State.STOPPED)) {
            throw OperatorException.of(ExitCode.ERROR, node.name() + " has ended: " + LogReason.of(node));
        }
        if (found.refusal().isPresent()) {
            return found.refusal().get();
        }
        return switch (found.state()) {
            case RUNNING -> StepState.done("running");
            case PAUSED -> StepState.needed("is paused");
            case STOPPED -> StepState.needed("is stopped");
            case DEAD -> StepState.needed("has died");
        };
    }

    @Override
    protected void change(Found found) throws InterruptedException {
        if (found.refusal().isPresent()) {
            throw found.refusal().get().failure();
        }
        Services services = node.host().services();
        if (found.state() == State.PAUSED) {
            services.resume(node.service());
            return;
        }
        services.start(node.service());
        started = true;
    }
}
