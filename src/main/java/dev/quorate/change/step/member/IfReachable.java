package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.host.ReachHost;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A step on a host that may be gone for good. It is skipped if the host is unreachable, since no later step depends on it. */
public record IfReachable(Reach reach, Step wrapped) implements ForwardingStep {

    /**
     * Whether a host runs commands. It is asked once for all steps, because each attempt to reach a dead host takes seconds.
     */
    public static final class Reach {

        private final Host host;
        private final Pending.Work<Optional<String>> givenAway;
        private @Nullable Boolean answer;
        private volatile Optional<String> foreign = Optional.empty();

        public Reach(Host host) {
            this(host, Optional::empty);
        }

        /** @param givenAway why another cluster may have the host's address now, so that the host counts as gone */
        public Reach(Host host, Pending.Work<Optional<String>> givenAway) {
            this.host = host;
            this.givenAway = givenAway;
        }

        private String reason() {
            return foreign.orElse(host.name() + " is not responding");
        }

        private synchronized boolean present() throws InterruptedException {
            if (answer == null) {
                answer = asked();
            }
            return answer;
        }

        private boolean asked() throws InterruptedException {
            try {
                new ReachHost(host).inspect();
                foreign = givenAway.run();
                return foreign.isEmpty();
            } catch (OperatorException e) {
                if (e.failure().exitCode() != ExitCode.BAD_CONNECTION
                        || e.failure().refusal().sparesVolume()) {
                    throw e;
                }
                return false;
            }
        }
    }

    @Override
    public int turn() throws InterruptedException {
        return reach.present() ? wrapped.turn() : 0;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return reach.present() ? wrapped.inspect() : StepState.done("skipped because " + reach.reason());
    }
}
