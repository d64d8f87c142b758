package dev.quorate.feature.observe.top;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Computes how fast the revision of a cluster rises. It covers several queries, because members are not asked at the
 * same moment.
 */
final class RevisionRate {

    private static final int QUERIES = 5;
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    private final Deque<Point> points = new ArrayDeque<>();

    private record Point(long revision, long nanoseconds) {}

    /**
     * Adds the present revision.
     *
     * @param interval between two queries of a member; the revision is the same until the next one
     * @return revisions per second; empty if it is too early to say
     */
    Optional<Double> add(long revision, long nanoseconds, Duration interval) {
        long step = Math.max(interval.toNanos(), MIN_DURATION.toNanos());
        points.addLast(new Point(revision, nanoseconds));
        while (points.size() > 2 && nanoseconds - points.getFirst().nanoseconds > QUERIES * step) {
            points.removeFirst();
        }
        Point first = points.getFirst();
        long length = nanoseconds - first.nanoseconds;
        return length < 0.9 * step
                ? Optional.empty()
                : Optional.of(Math.max(0, revision - first.revision) / (length / 1e9));
    }
}
