package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.StepGate;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the {@link OperationRunner} is asked to run.
 *
 * @param gate is passed before each step, and can end the plan there
 * @param caller see {@link #reportingTo}; empty if the runner talks to the operator
 */
public record RunRequest(
        Invocation invocation,
        KnownCluster cluster,
        ClusterOperation operation,
        LockKind lock,
        Function<OperationContext, StepGate> gate,
        Optional<PlanListener> caller) {

    public static RunRequest of(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        return new RunRequest(invocation, cluster, operation, LockKind.CHANGE, _ -> StepGate.OPEN, Optional.empty());
    }

    /**
     * For an operation that is only a part of its command. The operator sees no plan and is not asked, and {@link
     * ClusterOperation#done} is not called. The caller decides what a host that was left out means. Locks and checks are the same.
     */
    public RunRequest reportingTo(PlanListener listener) {
        return new RunRequest(invocation, cluster, operation, lock, gate, Optional.of(listener));
    }

    RunRequest rolling(LockKind kind, Function<OperationContext, StepGate> pauses) {
        return new RunRequest(invocation, cluster, operation, kind, pauses, caller);
    }

    RunRequest on(KnownCluster other) {
        return new RunRequest(invocation, other, operation, lock, gate, caller);
    }

    boolean talksToOperator() {
        return caller.isEmpty();
    }
}
