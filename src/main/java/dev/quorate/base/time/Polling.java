package dev.quorate.base.time;

import dev.quorate.base.reading.ReadScope;
import java.time.Duration;

/**
 * Checks a condition repeatedly until it holds or time is up.
 *
 * @param limit the maximum time to wait, with the time that the checks take: each may run into a timeout
 * @param interval the time between two checks
 */
public record Polling(Sleeper pause, Duration limit, Duration interval) {

    /** Something that may become true. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    /** Whether {@code condition} held before time was up. The last check begins when it is up. */
    public boolean until(Condition condition) throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (true) {
            long begun = pause.nanoTime();
            try (var _ = ReadScope.afresh(condition)) {
                if (condition.holds()) {
                    return true;
                }
            }
            if (waited.compareTo(limit) >= 0) {
                return false;
            }
            waited = waited.plusNanos(pause.nanoTime() - begun).plus(interval);
            pause.sleep(interval);
            ReadScope.forget();
        }
    }
}
