package dev.quorate.health;

import dev.quorate.etcd.EtcdSettings.Timeouts;
import java.time.Duration;

/**
 * How long to wait for members. A cluster on an overloaded machine is slow, not dead. But a host that is down must not
 * delay what the others report.
 *
 * @param silent for endpoints where nothing accepts connections
 * @param listening for endpoints that accept connections, once another member has answered
 * @param whole for the whole check; used up only while no endpoint has returned the member list
 */
public record LookTime(Duration silent, Duration listening, Duration whole) {

    /** Allows more time for members that accept connections, so that a busy member does not count as one that is down. */
    public static final LookTime PATIENT =
            new LookTime(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(10));

    /** The same time for all three. */
    public static LookTime of(Duration deadline) {
        return new LookTime(deadline, deadline, deadline);
    }

    /**
     * For an operator who waits for the result: less than both timeouts together, so that some time is left for later
     * calls.
     */
    public static LookTime within(Timeouts timeouts) {
        Duration dial = timeouts.dial();
        return new LookTime(
                dial.multipliedBy(3).dividedBy(5),
                dial,
                dial.plus(timeouts.command()).minus(dial.dividedBy(5)));
    }
}
