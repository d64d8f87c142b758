package dev.quorate.kernel.plan;

import dev.quorate.base.time.Polling;
import java.util.Optional;

/** A step that can be built or inspected only after an earlier one has run. */
public final class Deferred implements ForwardingStep {

    private final Placeholder placeholder;
    private final Making making;
    private volatile Step made;
    private volatile boolean applied;
    private volatile Optional<Step> inspected = Optional.empty();

    /** Builds the step, or returns nothing while it is too early. */
    @FunctionalInterface
    public interface Making {
        Optional<? extends Step> make() throws InterruptedException;
    }

    /** Stands for the step until it can be built. That step may turn out to be a guarded one. */
    private record Placeholder(StepLabel label, StepState state) implements GuardedStep {

        @Override
        public StepState inspect() {
            return state;
        }

        @Override
        public void apply() {
            throw new IllegalStateException(title() + " came too early");
        }
    }

    /**
     * @param early its {@link StepState.UnknownUntil state} while it is too early
     * @param making builds the step again for each inspection; returns nothing while it is too early
     */
    public Deferred(String title, String target, StepState early, Making making) {
        this.placeholder = new Placeholder(new StepLabel(title, target), early);
        this.making = making;
        this.made = placeholder;
    }

    /** {@code step}, which is not inspected until {@code ready} holds. */
    public static Deferred until(Step step, StepState early, Polling.Condition ready) {
        Deferred deferred = new Deferred(
                step.title(), step.target(), early, () -> ready.holds() ? Optional.of(step) : Optional.empty());
        deferred.made = step;
        return deferred;
    }

    /** The step that was built last, except that the one that was applied is kept for its notes. */
    @Override
    public Step wrapped() {
        return made;
    }

    @Override
    public StepLabel label() {
        return placeholder.label();
    }

    @Override
    public int turn() throws InterruptedException {
        return make().turn();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        inspected = Optional.empty();
        Step step = make();
        StepState state = step.inspect();
        if (state instanceof StepState.Needed) {
            inspected = Optional.of(step);
        }
        return state;
    }

    /** Applies the step whose inspection has asked for it, and which may remember what it has found. */
    @Override
    public void apply() throws InterruptedException {
        Step step = inspected.isPresent() ? inspected.get() : make();
        inspected = Optional.empty();
        applied = true;
        step.apply();
    }

    private Step make() throws InterruptedException {
        Optional<? extends Step> step = making.make();
        if (step.isEmpty()) {
            return placeholder;
        }
        if (!applied) {
            made = step.get();
        }
        return step.get();
    }
}
