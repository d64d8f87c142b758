package dev.quorate.feature.observe.top;

import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The metrics of one member during the last minute. Only a few readings are kept, however often they are added. */
final class MetricsHistory {

    private static final Duration LENGTH = Duration.ofMinutes(1);
    private static final Duration SPACING = Duration.ofSeconds(5);

    /** The beginnings of the lines that are needed, because a page has thousands. */
    private static final List<String> WANTED = List.of(
            TopColumn.FSYNC_TIME + "_bucket",
            TopColumn.COMMIT_TIME + "_bucket",
            TopColumn.PEER_TIME + "_bucket",
            "etcd_server_proposals_",
            "etcd_server_quota_backend_bytes",
            "etcd_server_slow_apply_total",
            "etcd_debugging_mvcc_watcher_total",
            TopColumn.RECEIVED);

    private final Deque<Reading> readings = new ArrayDeque<>();
    private @Nullable Reading last;
    private volatile boolean rates;

    private record Reading(Metrics metrics, long nanoseconds) {
        MetricsPeriod until(Reading later) {
            return new MetricsPeriod(metrics, later.metrics, Duration.ofNanos(later.nanoseconds - nanoseconds));
        }
    }

    /**
     * Adds a page of metrics.
     *
     * @param nanoseconds when it was read, by {@link System#nanoTime}
     */
    synchronized RecentMetrics add(String page, long nanoseconds) {
        Reading now = new Reading(Metrics.parse(page, WANTED), nanoseconds);
        if (last != null && observations(now) < observations(last)) {
            readings.clear(); // the member was restarted and counts from 0 again
        }
        while (!readings.isEmpty() && age(readings.getFirst(), now).compareTo(LENGTH) > 0) {
            readings.removeFirst();
        }
        if (readings.isEmpty() || age(readings.getLast(), now).compareTo(SPACING) >= 0) {
            readings.addLast(now);
        }
        Optional<MetricsPeriod> latest = Optional.ofNullable(last).map(before -> before.until(now));
        last = now;
        rates = latest.isPresent();
        return new RecentMetrics(latest, readings.getFirst().until(now));
    }

    boolean hasRates() {
        return rates;
    }

    private static double observations(Reading reading) {
        return reading.metrics.value(TopColumn.FSYNC_TIME + "_bucket").orElse(0.0);
    }

    private static Duration age(Reading reading, Reading now) {
        return Duration.ofNanos(now.nanoseconds - reading.nanoseconds);
    }
}
