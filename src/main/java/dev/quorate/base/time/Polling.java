package dev.quorate.base.time;

import java.time.Duration;

/**
 * Checks a condition repeatedly until it holds or time is up.
 *
 * @param limit the maximum time to wait, not counting the time that the checks take
 * @param interval the time between two checks
 */
public record Polling(Sleeper pause, Duration limit, Duration interval) {

    /** Something that may become true. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    /** Whether {@code condition} held before time was up. It is checked at least once. */
    public boolean until(Condition condition) throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (!condition.holds()) {
            if (waited.compareTo(limit) >= 0) {
                return false;
            }
            pause.sleep(interval);
            waited = waited.plus(interval);
        }
        return true;
    }
}
