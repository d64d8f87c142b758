package dev.quorate.base.job;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the progress of one task, for the job that it is part of. Outside of a job, nobody reads it. */
public final class ProgressMeter implements AutoCloseable {

    /** The speed of a shorter time says little. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    private final Clock real;
    private final Clock working;
    private final Consumer<ProgressMeter> closed;
    private final Instant begin;
    private volatile @Nullable Report last;

    private record Report(String activity, OptionalInt percent, Optional<Instant> end) {}

    ProgressMeter(Clock real, Clock working, Consumer<ProgressMeter> closed) {
        this.real = real;
        this.working = working;
        this.closed = closed;
        this.begin = working.instant();
    }

    /** Begins a task. Closing the result ends it. */
    public static ProgressMeter start() {
        return JobScope.current()
                .map(JobScope::newMeter)
                .orElseGet(() -> new ProgressMeter(Clock.systemUTC(), Clock.systemUTC(), _ -> {}));
    }

    /** Reports work without an end. */
    public void report(String activity) {
        last = new Report(activity, OptionalInt.empty(), Optional.empty());
    }

    /** Reports that {@code done} of {@code total} units, such as steps or bytes, are complete. */
    public void report(String activity, long done, long total) {
        double part = Math.clamp(done / (double) Math.max(1, total), 0, 1);
        last = new Report(activity, OptionalInt.of((int) (100 * part)), expectedEnd(part));
    }

    private Optional<Instant> expectedEnd(double part) {
        Duration spent = Duration.between(begin, working.instant());
        if (part < 0.01 || spent.compareTo(MIN_DURATION) < 0) {
            return Optional.empty();
        }
        return Optional.of(real.instant().plusMillis(Math.round(spent.toMillis() * (1 - part) / part)));
    }

    Optional<JobProgress> read() {
        Instant now = real.instant();
        return Optional.ofNullable(last)
                .map(report -> new JobProgress(
                        report.activity(),
                        report.percent(),
                        report.end().map(end -> Duration.between(now, end)).filter(Duration::isPositive)));
    }

    @Override
    public void close() {
        closed.accept(this);
    }
}
