package dev.quorate.base.time;

import dev.quorate.base.reading.ReadScope;
import java.time.Duration;

/** Waits for a given time. In tests, it only advances a clock. */
@FunctionalInterface
public interface Sleeper {

    void sleep(Duration duration) throws InterruptedException;

    /** Like {@link System#nanoTime}. In tests, no time passes between two sleeps. */
    default long nanoTime() {
        return 0;
    }

    /** Like {@link System#currentTimeMillis}, which can jump in either direction. */
    default long currentTimeMillis() {
        return 0;
    }

    /** The implementation that really waits. */
    static Sleeper real() {
        return new Sleeper() {
            @Override
            public void sleep(Duration duration) throws InterruptedException {
                Thread.sleep(duration);
                ReadScope.afterSleep();
            }

            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public long currentTimeMillis() {
                return System.currentTimeMillis();
            }
        };
    }
}
