package dev.quorate.backup.destination;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The time up to now of which every moment must remain restorable.
 *
 * @param spacing within the span, one snapshot is kept for each interval of this length, so that a restore has few changes to read
 */
public record RetainedSpan(Duration length, Duration spacing) {

    /**
     * The snapshots that the span needs. They include the last one before it, which its first moments are restored from.
     *
     * @param complete whether a snapshot was saved completely
     */
    Set<SnapshotName> needed(List<Series> all, Predicate<SnapshotName> complete, Instant now) {
        Set<SnapshotName> needed = new HashSet<>();
        if (!length.isPositive()) {
            return needed;
        }
        Duration age = Duration.ZERO;
        Instant later = now;
        Duration longGap = Duration.ZERO;
        for (Series series : all.reversed()) {
            Map<Long, SnapshotName> firstOfInterval = new HashMap<>();
            for (SnapshotName snapshot :
                    series.snapshots().reversed().stream().filter(complete).toList()) {
                if (age.compareTo(length) >= 0) {
                    break;
                }
                Duration between = Duration.between(snapshot.saved(), later);
                if (isLongGap(between)) {
                    age = age.plus(longGap);
                    longGap = spacing;
                } else if (between.isPositive()) {
                    age = age.plus(between);
                }
                later = snapshot.saved();
                if (age.compareTo(length) >= 0 || series.check(snapshot) == SelfCheckResult.FAILED) {
                    needed.add(snapshot);
                } else {
                    firstOfInterval.put(snapshot.saved().toEpochMilli() / Math.max(1, spacing.toMillis()), snapshot);
                }
            }
            needed.addAll(firstOfInterval.values());
        }
        return needed;
    }

    /**
     * After a jump of the clock, or a long stop of the agent, the time between two snapshots is not time that the backup covers.
     * The newest such gap does not count. Earlier ones count as one interval, so that an agent that seldom runs still prunes.
     */
    private boolean isLongGap(Duration between) {
        return between.compareTo(spacing.multipliedBy(2)) > 0;
    }

    /**
     * The snapshots of {@code series} that an interrupted upload or deletion has left incomplete, and that others replace.
     */
    List<SnapshotName> replaced(Series series, Predicate<SnapshotName> complete, Instant now) {
        List<SnapshotName> usable = series.snapshots().stream().filter(complete).toList();
        if (usable.isEmpty()) {
            return List.of();
        }
        boolean covered = !usable.getFirst().saved().isAfter(now.minus(length));
        return Stream.concat(series.snapshots().stream(), series.missing().stream())
                .filter(complete.negate())
                .filter(snapshot -> snapshot.saved().isBefore(usable.getLast().saved()))
                .filter(snapshot ->
                        covered || snapshot.saved().isAfter(usable.getFirst().saved()))
                .toList();
    }
}
