package dev.quorate.testing;

import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends an operation between any two steps that change something, as if the console was killed, and runs it again until it is
 * complete.
 */
public final class Interruptions {

    /** Clients have written meanwhile, so each run saves a snapshot of its own, and must get beyond it. */
    private static final String SNAPSHOT = "save snapshot";

    /** A process that moves keeps its directory, so each run writes the shared record there before it removes the old files. */
    private static final String REMOVAL = "remove files";

    private final List<String> steps = new ArrayList<>();

    /** Runs an operation with a listener. */
    @FunctionalInterface
    public interface Run {
        void with(PlanListener listener);
    }

    /**
     * The steps that made changes, over all runs: {@code remove member on etcd2}. A step that did its work twice is there
     * twice.
     */
    public List<String> steps() {
        return List.copyOf(steps);
    }

    public void runToTheEnd(Run operation) {
        boolean complete = false;
        while (!complete) {
            complete = runs(operation);
        }
    }

    private boolean runs(Run operation) {
        try {
            operation.with(new Killing());
            return true;
        } catch (ConsoleKilled e) {
            return false;
        }
    }

    private final class Killing implements PlanListener {

        private boolean changed;

        @Override
        public void stepApplying(Step step) {
            if (changed) {
                throw new ConsoleKilled();
            }
        }

        @Override
        public void stepFinished(StepOutcome outcome) {
            if (outcome.changed()) {
                String title = outcome.step().title();
                String step = title + " on " + outcome.step().target();
                changed |= !title.equals(SNAPSHOT) && !(title.equals(REMOVAL) && steps.contains(step));
                steps.add(step);
            }
        }
    }

    private static final class ConsoleKilled extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
