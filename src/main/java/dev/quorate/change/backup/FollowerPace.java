package dev.quorate.change.backup;

import dev.quorate.change.snapshot.RcloneStorage;
import java.time.Duration;

/**
 * How often a follower writes to a place.
 *
 * @param changes the pause between two writes of changes
 * @param heartbeat the pause between two writes while nothing changes
 * @param silence after this time without a write, the follower counts as stopped
 */
public record FollowerPace(Duration changes, Duration heartbeat, Duration silence) {

    /** Each write to a bucket starts rclone, and is paid for. */
    public static FollowerPace in(String place) {
        return place.startsWith(RcloneStorage.PREFIX)
                ? new FollowerPace(Duration.ofSeconds(4), Duration.ofSeconds(15), Duration.ofSeconds(60))
                : new FollowerPace(Duration.ofMillis(400), Duration.ofSeconds(2), Duration.ofSeconds(15));
    }
}
