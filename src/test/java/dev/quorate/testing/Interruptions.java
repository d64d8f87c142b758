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

    /** The hosts are believed over a phase that no member has reached, so the run after this step records it again. */
    private static final String TLS_PHASE = "record TLS phase";

    private static final int MAX_RUNS = 200;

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
        for (int run = 0; run < MAX_RUNS; run++) {
            if (runs(operation)) {
                return;
            }
        }
        throw new AssertionError("the operation is not complete after %d runs: %s".formatted(MAX_RUNS, steps));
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
                changed |= !isRepeatedByEachRun(title, step);
                steps.add(step);
            }
        }

        private boolean isRepeatedByEachRun(String title, String step) {
            return switch (title) {
                case SNAPSHOT -> true;
                case REMOVAL -> steps.contains(step);
                case TLS_PHASE -> !steps.isEmpty() && steps.getLast().equals(step);
                default -> false;
            };
        }
    }

    private static final class ConsoleKilled extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
