package dev.quorate.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.pollinterval.PollInterval;

/** Awaitility as tests need it: it looks at once and often, and is patient enough for a busy machine. */
public final class Waits {

    private Waits() {}

    /** @param what is named if it does not happen */
    public static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(asLongAsTheLastProbe())
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    /** A condition that runs a whole command would otherwise take the processor from the work that it waits for. */
    private static PollInterval asLongAsTheLastProbe() {
        var probeBegan = new AtomicLong();
        return (count, _) -> {
            long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            long pause = Math.clamp(count == 1 ? 0 : now - probeBegan.get(), 20, 500);
            probeBegan.set(now + pause);
            return Duration.ofMillis(pause);
        };
    }

    /** Waits for something that {@code child} does, and fails as soon as the child has exited without doing it. */
    public static ConditionFactory await(Process child) {
        return await("process " + child.pid(), child);
    }

    /** @see #await(Process) */
    public static ConditionFactory await(String what, Process child) {
        return await(
                what,
                () -> child.isAlive() ? Optional.empty() : Optional.of("exited with status " + child.exitValue()));
    }

    /**
     * Waits for something that other work does. The condition is tested once more after that work has stopped, because its last act
     * may have fulfilled it.
     *
     * @param stopped how the work stopped; empty while it runs
     */
    public static ConditionFactory await(String what, Supplier<Optional<String>> stopped) {
        var seen = new AtomicReference<Optional<String>>(Optional.empty());
        return await(what).failFast(() -> {
            Optional<String> before = seen.getAndSet(stopped.get());
            if (before.isPresent()) {
                throw new AssertionError("waited for " + what + ", but the child " + before.get());
            }
        });
    }
}
