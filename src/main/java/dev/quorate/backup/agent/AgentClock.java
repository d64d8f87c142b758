package dev.quorate.backup.agent;

import dev.quorate.base.time.DurationText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** The clock of a backup agent. It never goes back within a series, because a restore finds changes by their times. */
public final class AgentClock extends Clock {
    /** After a smaller step, this clock waits until the system's has caught up. */
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private final Clock system;
    private Instant latest = Instant.EPOCH;
    private long readAt = System.nanoTime();

    public AgentClock(Clock system) {
        this.system = system;
    }

    /** @param last the latest time that the series has recorded */
    synchronized void continueFrom(Instant last) {
        latest = last;
        readAt = System.nanoTime();
    }

    /** After a larger step back it keeps running, so that the last changes of the series do not get a time that is too early. */
    @Override
    public synchronized Instant instant() {
        Instant now = system.instant();
        long ticks = System.nanoTime();
        if (now.isAfter(latest)) {
            latest = now;
        } else if (now.plus(TOLERANCE).isBefore(latest)) {
            latest = latest.plusNanos(ticks - readAt);
        }
        readAt = ticks;
        return latest;
    }

    /** The reason to begin a new series, if the system's clock is behind a time that this series has. */
    synchronized Optional<GapException> setBack() {
        Duration behind = Duration.between(system.instant(), latest);
        if (behind.compareTo(TOLERANCE) <= 0) {
            return Optional.empty();
        }
        return Optional.of(
                new GapException("the clock of the backup agent was set back by " + DurationText.rough(behind)));
    }

    @Override
    public ZoneId getZone() {
        return system.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return new AgentClock(system.withZone(zone));
    }
}
