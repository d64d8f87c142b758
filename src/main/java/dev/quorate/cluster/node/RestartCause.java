package dev.quorate.cluster.node;

import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** A possible reason to restart a running member. */
@FunctionalInterface
public interface RestartCause {

    /** Done if no restart is needed, Needed with the reason if one is. Changes nothing. */
    StepState inspect() throws InterruptedException;

    /** The first of {@code causes} that is known to need a restart. */
    static RestartCause first(List<RestartCause> causes) {
        return () -> {
            for (RestartCause cause : causes) {
                if (cause.inspect() instanceof StepState.Needed needed) {
                    return needed;
                }
            }
            return StepState.done();
        };
    }
}
