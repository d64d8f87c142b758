package dev.quorate.base.job;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** A value of which each job has its own. Everything outside of jobs shares one. */
public final class JobLocal<T> {

    private final Supplier<T> initial;
    private final Consumer<T> release;
    private final T shared;

    public JobLocal(Supplier<T> initial) {
        this(initial, _ -> {});
    }

    /** @param release receives the value of a job when that job ends */
    public JobLocal(Supplier<T> initial, Consumer<T> release) {
        this.initial = initial;
        this.release = release;
        this.shared = initial.get();
    }

    /** The value for the calling thread. */
    public T get() {
        return JobScope.current()
                .map(job -> job.valueOf(this, initial, release))
                .orElse(shared);
    }
}
