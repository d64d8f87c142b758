package dev.quorate.base.time;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A check that must have begun only a moment before a command is sent. It is repeated if it is older, whatever the delay was: slow
 * work, a question, a new connection, or a machine that was asleep.
 *
 * <p>Neither clock is enough for its age. The monotonic one stands still while the machine is suspended, and the time of day can
 * be set back. So the clock that has moved further counts, in either direction.
 */
public final class RecentCheck {

    /** The age that each attempt may have. It grows, so that a slow machine or link still gets its turn. */
    private static final List<Duration> MAX_AGES =
            Stream.of(3, 3, 6, 12, 24).map(Duration::ofSeconds).toList();

    private static final ScopedValue<RecentCheck> CURRENT = ScopedValue.newInstance();

    /** Throws if the command must not be sent. */
    @FunctionalInterface
    public interface Check {

        /** @param maxAge after which the result is of no use */
        void run(Duration maxAge) throws InterruptedException;
    }

    /** Sends the command. */
    @FunctionalInterface
    public interface Action {
        void run() throws InterruptedException;
    }

    private record Result(long nanoTime, long timeOfDay, Duration maxAge) {

        boolean isRecent(Sleeper clocks) {
            return Math.abs(clocks.currentTimeMillis() - timeOfDay) <= maxAge.toMillis()
                    && clocks.nanoTime() - nanoTime <= maxAge.toNanos();
        }
    }

    private final String subject;
    private final Sleeper clocks;
    private final Check check;
    private Optional<Result> last = Optional.empty();
    private boolean exempt;

    /** @param subject what is checked, for a message */
    public RecentCheck(String subject, Sleeper clocks, Check check) {
        this.subject = subject;
        this.clocks = clocks;
        this.check = check;
    }

    /** Makes the check, unless it is recent. */
    public void pass() throws InterruptedException {
        for (int attempt = 0; last.filter(result -> result.isRecent(clocks)).isEmpty(); attempt++) {
            if (attempt == MAX_AGES.size()) {
                throw new OperatorException(new Failure(
                        "the check of %s took more than %d s, so its result is too old to act on"
                                .formatted(subject, MAX_AGES.getLast().toSeconds()),
                        Hint.fix("check the load of this machine and its connection to the members")
                                .plus(", then ", Hint.repeat("try again")),
                        ExitCode.BAD_CONNECTION));
            }
            var begun = new Result(clocks.nanoTime(), clocks.currentTimeMillis(), MAX_AGES.get(attempt));
            check.run(begun.maxAge());
            last = Optional.of(begun);
        }
    }

    /** Runs {@code action} after the check. Within it, {@link #beforeSending} keeps the check recent. */
    public void before(Action action) throws InterruptedException {
        pass();
        ScopedValue.where(CURRENT, this).call(() -> {
            action.run();
            return true;
        });
    }

    /** Belongs right before a change leaves this machine, when its connection is ready. */
    public static void beforeSending() throws InterruptedException {
        if (CURRENT.isBound() && !CURRENT.get().exempt) {
            CURRENT.get().pass();
        }
    }

    /** Says that the command has been sent. What the action sends after it only completes it, and must not be refused. */
    public static void sent() {
        if (CURRENT.isBound()) {
            CURRENT.get().exempt = true;
        }
    }
}
