package dev.quorate.adapter.remote;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Continues a transfer after a lost connection. A transfer that has not begun fails at once, because its host may be off. */
public record TransferRetry(Sleeper sleeper) {

    /** How long the connection may stay away. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Transfers what is still missing. */
    @FunctionalInterface
    public interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    /** @param position how far the transfer has come; the timeout begins again when it grows */
    public void run(Attempt attempt, LongSupplier position) throws IOException, InterruptedException {
        run(attempt, position, TransferRetry::isLostConnection);
    }

    /** @param lost whether a failure is a lost connection */
    public void run(Attempt attempt, LongSupplier position, Predicate<OperatorException> lost)
            throws IOException, InterruptedException {
        long furthest = 0;
        long lostAt = 0;
        while (true) {
            try {
                attempt.run();
                return;
            } catch (OperatorException e) {
                if (position.getAsLong() > furthest) {
                    furthest = position.getAsLong();
                    lostAt = sleeper.nanoTime();
                }
                if (!lost.test(e) || furthest == 0 || sleeper.nanoTime() - lostAt > TIMEOUT.toNanos()) {
                    throw e;
                }
                sleeper.sleep(INTERVAL);
            }
        }
    }

    /** A rejected login has the same exit code, but no cause. It is not repeated, because hosts count failed logins. */
    public static boolean isLostConnection(OperatorException e) {
        return e.failure().exitCode() == ExitCode.BAD_CONNECTION && e.getCause() instanceof IOException;
    }
}
