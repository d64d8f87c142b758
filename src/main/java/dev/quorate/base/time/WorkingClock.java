package dev.quorate.base.time;

import dev.quorate.base.job.JobLocal;
import dev.quorate.base.reading.ReadScope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Supplier;

/**
 * A clock that stops while the operator is asked a question, so that it measures only the program's own time. Use it for
 * durations, never for the time of day.
 */
public final class WorkingClock extends Clock {

    private final Clock real;
    private final JobLocal<Pauses> pauses = new JobLocal<>(Pauses::new);

    public WorkingClock(Clock real) {
        this.real = real;
    }

    /** The underlying clock, which never stops. */
    public Clock real() {
        return real;
    }

    /** Stops the clock until {@code question} and any others asked in the meantime are answered. */
    public <T> T during(Supplier<T> question) {
        pauses.get().stop();
        try {
            return question.get();
        } finally {
            pauses.get().goOn();
            ReadScope.forget();
        }
    }

    @Override
    public Instant instant() {
        return pauses.get().instant();
    }

    @Override
    public ZoneId getZone() {
        return real.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("it has no time of day");
    }

    /** The time spent on questions. A question of a job stops the clock for that job only. */
    private final class Pauses {

        private Duration stood = Duration.ZERO;
        private Instant stopped = Instant.EPOCH;
        private int questions;

        synchronized void stop() {
            if (questions++ == 0) {
                stopped = real.instant();
            }
        }

        synchronized void goOn() {
            if (--questions == 0) {
                stood = stood.plus(Duration.between(stopped, real.instant()));
            }
        }

        synchronized Instant instant() {
            return (questions == 0 ? real.instant() : stopped).minus(stood);
        }
    }
}
