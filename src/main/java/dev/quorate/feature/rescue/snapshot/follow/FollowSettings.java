package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.change.snapshot.Retention;
import java.time.Duration;

/** @param every the time between two snapshots */
record FollowSettings(Duration every, Retention retention) {}
