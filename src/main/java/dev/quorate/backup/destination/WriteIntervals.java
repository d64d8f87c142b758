package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.RcloneStorage;
import java.time.Duration;

/**
 * How often a backup agent writes to a destination.
 *
 * @param changes the pause between two writes of changes
 * @param heartbeat the pause between two writes while nothing changes
 * @param silence after this time without a write, the backup agent counts as stopped
 */
public record WriteIntervals(Duration changes, Duration heartbeat, Duration silence) {

    /** Each write to a bucket starts rclone, and is paid for. */
    public static WriteIntervals in(String place) {
        return place.startsWith(RcloneStorage.PREFIX)
                ? new WriteIntervals(Duration.ofSeconds(4), Duration.ofSeconds(15), Duration.ofSeconds(60))
                : new WriteIntervals(Duration.ofMillis(400), Duration.ofSeconds(2), Duration.ofSeconds(15));
    }
}
