package dev.quorate.session.health;

import dev.quorate.session.health.Metrics.Sample;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The metrics of one member at the beginning and at the end of a period, which show what happened in between. */
public record MetricsPeriod(Metrics before, Metrics after, Duration length) {

    /** Minimum number of observations for a 99th percentile. */
    private static final double ENOUGH = 50;

    /** How much a counter rose, as the sum of the samples that match {@code wanted}. */
    public double rise(String counter, Predicate<Sample> wanted) {
        double now = after.sum(counter, wanted);
        double then = before.sum(counter, wanted);
        return now < then ? now : now - then; // a member that was restarted counts from 0 again
    }

    public double risePerSecond(String counter, Predicate<Sample> wanted) {
        return rise(counter, wanted) / (length.toMillis() / 1e3);
    }

    /**
     * The 99th percentile of a histogram in seconds. It covers this period, or all observations since the member started if
     * there are too few in this period.
     *
     * @param histogram its name without {@code _bucket}
     * @return empty if there are too few observations
     */
    public Optional<Double> slowest(String histogram, Predicate<Sample> wanted) {
        return slowest(rises(histogram, wanted, before), ENOUGH)
                .or(() -> slowest(rises(histogram, wanted, Metrics.NONE), ENOUGH));
    }

    /**
     * The 99th percentile of a histogram in seconds, of this period only, however few observations it has.
     *
     * @param histogram its name without {@code _bucket}
     * @return empty if there are no observations
     */
    public Optional<Double> slowestLately(String histogram) {
        return slowest(rises(histogram, sample -> true, before), 1);
    }

    /**
     * Like {@link #slowest}, but at least the median of this period. A very slow disk completes too few operations for a
     * percentile of the period, and they disappear among those since the member started. One slow operation is not enough.
     */
    public Optional<Double> slowestOrSustained(String histogram, Predicate<Sample> wanted) {
        return Stream.of(slowest(histogram, wanted), percentile(rises(histogram, wanted, before), 2, 0.5))
                .flatMap(Optional::stream)
                .max(Double::compare);
    }

    /** The number of observations up to each bound. */
    private TreeMap<Double, Double> rises(String histogram, Predicate<Sample> wanted, Metrics from) {
        TreeMap<Double, Double> buckets = new TreeMap<>();
        add(buckets, after, histogram, wanted, 1);
        add(buckets, from, histogram, wanted, -1);
        return buckets;
    }

    private static void add(
            Map<Double, Double> buckets, Metrics metrics, String histogram, Predicate<Sample> wanted, int sign) {
        for (Sample sample : metrics.of(histogram + "_bucket")) {
            if (wanted.test(sample)) {
                Metrics.number(sample.label("le"))
                        .ifPresent(bound -> buckets.merge(bound, sign * sample.value(), Double::sum));
            }
        }
    }

    private static Optional<Double> slowest(TreeMap<Double, Double> buckets, double enough) {
        return percentile(buckets, enough, 0.99);
    }

    /**
     * Computes the percentile like {@code histogram_quantile} in Prometheus: observations are spread evenly within a bucket,
     * and those above the highest bound count as that bound.
     */
    private static Optional<Double> percentile(TreeMap<Double, Double> buckets, double enough, double share) {
        if (buckets.isEmpty() || buckets.lastEntry().getValue() < enough) {
            return Optional.empty();
        }
        double rank = share * buckets.lastEntry().getValue();
        double lower = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : buckets.entrySet()) {
            if (bucket.getValue() >= rank) {
                double upper = bucket.getKey();
                double within = bucket.getValue() - below;
                return Optional.of(
                        Double.isInfinite(upper) ? lower : lower + (upper - lower) * (rank - below) / within);
            }
            lower = bucket.getKey();
            below = bucket.getValue();
        }
        return Optional.empty();
    }
}
