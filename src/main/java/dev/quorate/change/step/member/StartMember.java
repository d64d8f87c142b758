package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.node.LogReason;
import dev.quorate.change.node.Node;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepState;

/**
 * Starts a member, or resumes it if it was paused. The members of a new cluster are started together, because none is ready
 * before a majority runs.
 */
public final class StartMember extends InformedStep<State> {

    static final String TITLE = "start member";

    private final Node node;
    private boolean started;

    public StartMember(Node node) {
        this.node = node;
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
    protected State find() throws InterruptedException {
        return node.state();
    }

    @Override
    protected StepState judge(State state) throws InterruptedException {
        if (started && (state == State.DEAD || state == State.STOPPED)) {
            throw OperatorException.of(ExitCode.ERROR, node.name() + " has ended: " + LogReason.of(node));
        }
        return switch (state) {
            case RUNNING -> StepState.done("running");
            case PAUSED -> StepState.needed("is paused");
            case STOPPED -> unlessDataIsLost("is stopped");
            case DEAD -> unlessDataIsLost("has died");
        };
    }

    /**
     * Refuses to start a member without the data that the cluster relies on: it would have lost what it acknowledged, and
     * etcd panics or loses writes (etcd issues 13509, 10254).
     */
    private StepState unlessDataIsLost(String why) throws InterruptedException {
        if (node.joined() && node.host().files().stat(node.data()).isEmpty()) {
            return StepState.blocked(
                    "the cluster needs the data of " + node.name() + ", but there is none in " + node.dataDirectory(),
                    "run recover to see how to rebuild it");
        }
        return StepState.needed(why);
    }

    @Override
    protected void change(State state) throws InterruptedException {
        Services services = node.host().services();
        if (state == State.PAUSED) {
            services.resume(node.service());
            return;
        }
        services.start(node.service());
        started = true;
    }
}
