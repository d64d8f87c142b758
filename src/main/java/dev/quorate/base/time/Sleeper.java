package dev.quorate.base.time;

import java.time.Duration;

/** Waits for a given time. In tests, it only advances a clock. */
@FunctionalInterface
public interface Sleeper {

    void sleep(Duration duration) throws InterruptedException;

    /** The implementation that really waits. */
    static Sleeper real() {
        return Thread::sleep;
    }
}
