package dev.quorate.feature.observe.top;

import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The metrics of one member, over two periods that end with the newest reading. Results are kept, because several frames show
 * the same reading.
 */
final class RecentMetrics {
    private final Optional<MetricsPeriod> latest;
    private final MetricsPeriod minute;
    private final Map<String, Optional<Double>> values = new ConcurrentHashMap<>();
    private final Map<String, Optional<Double>> rates = new ConcurrentHashMap<>();
    private final Map<String, Optional<Double>> percentiles = new ConcurrentHashMap<>();

    /**
     * @param latest since the previous reading, for rates; empty after the first one
     * @param minute the last minute, for percentiles, which need many observations; shorter at first
     */
    RecentMetrics(Optional<MetricsPeriod> latest, MetricsPeriod minute) {
        this.latest = latest;
        this.minute = minute;
    }

    Metrics now() {
        return minute.after();
    }

    Optional<MetricsPeriod> latest() {
        return latest;
    }

    /** The newest value of a metric. */
    Optional<Double> value(String name) {
        return values.computeIfAbsent(name, minute.after()::value);
    }

    /** How much a counter rises per second. The status calls of this console are not counted as requests. */
    Optional<Double> perSecond(String counter) {
        return rates.computeIfAbsent(
                counter,
                _ -> latest.map(period -> period.risePerSecond(
                        counter, sample -> !sample.label("grpc_method").equals("Status"))));
    }

    /** The 99th percentile of a histogram in seconds, over the last minute. */
    Optional<Double> slowest(String histogram) {
        return percentiles.computeIfAbsent(histogram, minute::slowestLately);
    }
}
