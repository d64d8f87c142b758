package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * Restarts a member that runs but does not answer or has no leader, after its files were corrected. No quorum is waited for: there may be none
 * until several such members have been restarted.
 */
public final class RestartUnresponsiveMember implements GuardedStep {
    private final Node node;
    private final RunningCluster member;
    private final RestartCause cause;
    private boolean restarted;

    /**
     * @param member the cluster, at the endpoint of {@code node} alone
     * @param cause asked only if it does not answer; without one it is left alone
     */
    public RestartUnresponsiveMember(Node node, RunningCluster member, RestartCause cause) {
        this.cause = cause;
        this.node = node;
        this.member = member;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("restart member that does not answer", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (restarted || node.state() != ServiceStatus.State.RUNNING || answers()) {
            return StepState.done();
        }
        StepState state = cause.inspect();
        if (!(state instanceof StepState.Needed needed)) {
            return state instanceof StepState.Blocked ? state : StepState.done();
        }
        return StartMember.refusalOfRestart(node)
                .map(StepState.class::cast)
                .orElseGet(() -> StepState.needed(needed.why(), List.of("restart " + node.service())));
    }

    private Optional<ClusterState> requireSilence() {
        if (answers()) {
            throw new StepState.Blocked(node.name() + " responds again, so the quorum may need it", Hint.AGAIN)
                    .failure();
        }
        return Optional.empty();
    }

    private boolean answers() {
        try (EtcdClient client = member.connect()) {
            client.membership().list(false);
            return client.endpoints().stream().anyMatch(endpoint -> AwaitHealthy.isLed(client, endpoint));
        } catch (OperatorException e) {
            return e.failure().exitCode() != ExitCode.BAD_CONNECTION;
        }
    }

    @Override
    public void apply() throws InterruptedException {
        new StartPrecautions(node).beforeRestart();
        new StopGuard(member, this::requireSilence)
                .check()
                .before(() -> node.services().restart(node.service()));
        restarted = true;
    }
}
