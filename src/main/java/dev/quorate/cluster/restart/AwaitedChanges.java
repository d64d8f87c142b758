package dev.quorate.cluster.restart;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.RememberingStep;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Earlier steps that will still change what a running member was started with. Only a preview finds such steps. */
public record AwaitedChanges(Node node, List<Awaited> steps) implements RestartCause {

    /**
     * @param reason as shown to the operator: {@code its unit changes}
     * @param counts whether a change by the step matters to a running member
     */
    public record Awaited(RememberingStep step, String reason, Predicate<Change> counts) {

        /** Inspects the step before its turn. If that fails, its own stage reports why. */
        public void inspect() throws InterruptedException {
            try {
                step.inspect();
            } catch (OperatorException e) {
                // Its state stays unknown.
            }
        }

        /** Whether the last inspection of the step found a change that counts. */
        public boolean isOpen() {
            return step.last() instanceof StepState.Needed(String why, List<Change> changes)
                    && changes.stream().anyMatch(counts);
        }

        /** Whether the result of that inspection depends on a step that has yet to run. */
        public boolean isUnknown() {
            return step.last() instanceof StepState.UnknownUntil;
        }
    }

    public AwaitedChanges {
        steps = List.copyOf(steps);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (Awaited each : steps) {
            if (each.isOpen()) {
                reasons.add(each.reason());
            }
        }
        StepState state = reasons.isEmpty() ? unknown() : StepState.needed(String.join("; ", reasons));
        return state instanceof StepState.Done || alive() ? state : StepState.done();
    }

    private StepState unknown() {
        return steps.stream()
                .filter(Awaited::isUnknown)
                .map(each -> each.step().last())
                .findFirst()
                .orElseGet(StepState::done);
    }

    private boolean alive() throws InterruptedException {
        return node.status().alive();
    }
}
