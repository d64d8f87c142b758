package dev.quorate.feature.observe.check;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Records how long each write took, and the errors of those that failed. Thread-safe. */
final class Latencies {

    private static final double NANOSECONDS = 1e9;

    private final long start = System.nanoTime();
    private final Map<String, Integer> errors = new TreeMap<>();
    private double[] seconds = new double[1024];
    private int count;

    /**
     * Statistics of the writes.
     *
     * @param rate successful writes per second
     * @param slowest duration of the slowest write in seconds
     * @param deviation the standard deviation, in seconds
     * @param errors how often each error occurred
     */
    record Summary(double rate, double slowest, double deviation, Map<String, Integer> errors) {}

    synchronized void add(long nanoseconds) {
        if (count == seconds.length) {
            seconds = Arrays.copyOf(seconds, count * 2);
        }
        seconds[count++] = nanoseconds / NANOSECONDS;
    }

    synchronized void addError(String what) {
        errors.merge(what, 1, Integer::sum);
    }

    synchronized int count() {
        return count;
    }

    /** The statistics from the creation of this object until now. */
    synchronized Summary summary() {
        double total = (System.nanoTime() - start) / NANOSECONDS;
        double[] all = Arrays.copyOf(seconds, count);
        double average = Arrays.stream(all).average().orElse(0);
        double variance = Arrays.stream(all)
                .map(one -> (one - average) * (one - average))
                .average()
                .orElse(0);
        double slowest = Arrays.stream(all).max().orElse(0);
        return new Summary(count / total, slowest, Math.sqrt(variance), new TreeMap<>(errors));
    }
}
