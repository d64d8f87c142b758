package dev.quorate.console.jobs;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.JobScope;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.console.jobs.JobStatus.State;
import dev.quorate.console.run.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One line that runs in the background. */
final class Job {

    private final int number;
    private final String cluster;
    private final String line;
    private final Clock clock;
    private final Instant begin;
    private final JobScope scope;
    private final JobOutput output;
    private final Consumer<Job> changed;
    private volatile @Nullable Thread thread;
    private volatile @Nullable End end;
    private volatile boolean stopped;

    private record End(Outcome outcome, Instant time) {}

    /**
     * @param line without secrets
     * @param changed is called when the job asks something or ends, unless it is in the foreground or was stopped
     */
    Job(int number, String cluster, String line, WorkingClock clock, Consumer<Job> changed) {
        this.number = number;
        this.cluster = cluster;
        this.line = line;
        this.clock = clock.real();
        this.begin = this.clock.instant();
        this.scope = new JobScope(clock.real(), clock);
        this.changed = changed;
        this.output = new JobOutput(this::announce);
    }

    int number() {
        return number;
    }

    JobOutput output() {
        return output;
    }

    void start(Supplier<Outcome> work) {
        thread = Daemons.start("job " + number, () -> run(work));
    }

    private void run(Supplier<Outcome> work) {
        var outcome = new Outcome(ExitCode.ERROR.status(), false);
        try {
            outcome = scope.run(work);
        } finally {
            end = new End(outcome, clock.instant());
            announce();
            output.end();
        }
    }

    private void announce() {
        if (!output.isFollowed() && !stopped) {
            changed.accept(this);
        }
    }

    boolean isRunning() {
        return end == null;
    }

    /** Interrupts it, as Ctrl-C does a line. */
    void stop() {
        Thread running = thread;
        if (running != null && isRunning()) {
            stopped = true;
            running.interrupt();
        }
    }

    /** Returns whether it has ended within {@code timeout}. */
    boolean await(Duration timeout) throws InterruptedException {
        Thread running = thread;
        return running == null || running.join(timeout);
    }

    JobStatus status() {
        Optional<End> ended = Optional.ofNullable(end);
        Duration elapsed = Duration.between(begin, ended.map(End::time).orElseGet(clock::instant));
        return new JobStatus(
                number,
                cluster,
                line,
                state(ended),
                elapsed,
                scope.progress(),
                ended.map(known -> known.outcome().status()));
    }

    private State state(Optional<End> ended) {
        if (stopped) {
            return ended.isPresent() ? State.STOPPED : State.STOPPING;
        }
        if (ended.isPresent()) {
            return stateAfter(ended.get().outcome());
        }
        return output.question().isPresent() ? State.ASKING : State.RUNNING;
    }

    private static State stateAfter(Outcome outcome) {
        if (outcome.refusal() == Refusal.PAUSED) {
            return State.PAUSED;
        }
        if (outcome.refusal() == Refusal.NOT_CONFIRMED) {
            return State.STOPPED;
        }
        return outcome.succeeded() ? State.DONE : State.FAILED;
    }
}
