package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.EtcdSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How much evidence is collected. This is all that the commands choose: the same rules judge whatever there is.
 *
 * @param period the least time between the two readings of the metrics
 * @param waited how long the members had to answer
 */
public record Depth(Level level, Duration period, Duration waited) {

    public static final Depth ENDPOINTS = new Depth(Level.ENDPOINTS, Duration.ZERO, Duration.ZERO);

    /** What is looked at. */
    public enum Level {
        /** One answer of each member, for {@code status} and the prompt. */
        ENDPOINTS,
        /** All that the members say, for {@code doctor --no-hosts}. */
        MEMBERS,
        /** All that a repair depends on, for {@code recover}. */
        REPAIR,
        /** Also what can wait, such as backups and differences from the cluster file, for {@code doctor}. */
        EVERYTHING
    }

    public static Depth of(Level level, Duration period, EtcdSettings.Timeouts timeouts) {
        return new Depth(level, period, Collections.min(List.of(timeouts.dial(), timeouts.command())));
    }

    public static Depth forRepair(EtcdSettings.Timeouts timeouts) {
        return of(Level.REPAIR, Duration.ZERO, timeouts);
    }

    /** Whether the hosts are looked at, as far as they are known. */
    public boolean hosts() {
        return level == Level.REPAIR || level == Level.EVERYTHING;
    }

    /** Whether the evidence includes what can wait. */
    public boolean routine() {
        return level == Level.MEMBERS || level == Level.EVERYTHING;
    }
}
