package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import java.time.Duration;

/**
 * How long to wait for members. A cluster on an overloaded machine is slow, not dead. But a host that is down must not
 * delay what the others report.
 *
 * @param silent for endpoints where nothing accepts connections
 * @param listening for endpoints that accept connections, once another member has answered
 * @param whole for the whole check; used up only while no endpoint has returned the member list
 */
public record ProbeTimeouts(Duration silent, Duration listening, Duration whole) {

    /** Allows more time for members that accept connections, so that a busy member does not count as one that is down. */
    public static final ProbeTimeouts LONG =
            new ProbeTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(10));

    /** The same time for all three. */
    public static ProbeTimeouts of(Duration deadline) {
        return new ProbeTimeouts(deadline, deadline, deadline);
    }

    /**
     * For an operator who waits for the result: less than both timeouts together, so that some time is left for later
     * calls.
     */
    public static ProbeTimeouts within(Timeouts timeouts) {
        Duration dial = timeouts.dial();
        return new ProbeTimeouts(
                dial.multipliedBy(3).dividedBy(5),
                dial,
                dial.plus(timeouts.command()).minus(dial.dividedBy(5)));
    }
}
