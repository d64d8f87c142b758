package dev.quorate.change.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
        Instant start = now.minus(length);
        for (int index = 0; index < all.size(); index++) {
            Series series = all.get(index);
            boolean reachesSpan = index == all.size() - 1
                    || all.get(index + 1).first().saved().isAfter(start);
            Set<Long> intervals = new HashSet<>();
            Optional<SnapshotName> before = Optional.empty();
            for (SnapshotName snapshot :
                    series.snapshots().stream().filter(complete).toList()) {
                if (!snapshot.saved().isAfter(start)) {
                    before = Optional.of(snapshot);
                } else if (intervals.add(snapshot.saved().toEpochMilli() / Math.max(1, spacing.toMillis()))
                        || series.check(snapshot) == SelfCheckResult.FAILED) {
                    needed.add(snapshot);
                }
            }
            if (reachesSpan) {
                before.ifPresent(needed::add);
            }
        }
        return needed;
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
