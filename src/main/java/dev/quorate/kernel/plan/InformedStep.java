package dev.quorate.kernel.plan;

import org.jspecify.annotations.Nullable;

/**
 * A step that bases its change on the result of its inspection, so that the target is queried only once.
 *
 * @param <F> the result of the query
 */
public abstract class InformedStep<F> implements Step {

    private @Nullable F foreseen;
    private @Nullable F found;

    /** Queries the current state of the target. Changes nothing. */
    protected abstract F find() throws InterruptedException;

    /** Decides from {@code found} whether there is something to do. Changes nothing. */
    protected abstract StepState judge(F found) throws InterruptedException;

    /** Makes the change, starting from the state {@code found}. */
    protected abstract void change(F found) throws InterruptedException;

    /**
     * Queries the target in advance for the next inspection, and returns the result. For use in {@link #turn}, which is
     * called for all steps of a stage in parallel: steps that run one by one then need not wait for each other's
     * queries.
     */
    protected final F foresee() throws InterruptedException {
        F seen = find();
        foreseen = seen;
        return seen;
    }

    @Override
    public final StepState inspect() throws InterruptedException {
        F now = foreseen == null ? find() : foreseen;
        foreseen = null;
        StepState state = judge(now);
        found = now;
        return state;
    }

    /** A query result is used for one change only, as it is out of date afterwards. */
    @Override
    public final void apply() throws InterruptedException {
        F before = found == null ? find() : found;
        found = null;
        change(before);
    }
}
