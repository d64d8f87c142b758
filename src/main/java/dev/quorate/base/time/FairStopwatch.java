package dev.quorate.base.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

/**
 * Measures how long others take, such as a server to respond, without the time in which this process waited for a CPU. On an
 * overloaded machine, that wait can be longer than the server takes. While the process is still starting, its own work is excluded
 * too. Linux reports both for each thread ({@code /proc/self/task/ID/schedstat}); on other systems all time counts.
 */
public final class FairStopwatch {

    private static final Path THREADS = Path.of("/proc/self/task");

    private static final String[] NONE = {};

    /** At least a third of the real time counts, so that every timeout is reached in the end. */
    private static final int MIN_PART = 3;

    private static final int MIN_PART_WHILE_STARTING = 30;

    /** The CPU time after which the classes for a connection have certainly been loaded. */
    private static final Duration START = Duration.ofSeconds(4);

    private final Path threads;
    private final long start = System.nanoTime();
    private final Map<String, ThreadTime> before;

    /** The nanoseconds in which a thread ran, and in which it was ready to run but had to wait for a CPU. */
    private record ThreadTime(long ran, long waited) {
        static final ThreadTime NONE = new ThreadTime(0, 0);
    }

    private FairStopwatch(Path threads) {
        this.threads = threads;
        this.before = times();
    }

    public static FairStopwatch start() {
        return of(THREADS);
    }

    /** @param threads a directory that has, for each thread, a directory with the file {@code schedstat} */
    static FairStopwatch of(Path threads) {
        return new FairStopwatch(threads);
    }

    /** The time since the start, without the delays that this process has caused itself. */
    public Duration elapsed() {
        long all = System.nanoTime() - start;
        Map<String, ThreadTime> now = times();
        long waited = increase(now, ThreadTime::waited);
        boolean starting = now.values().stream().mapToLong(ThreadTime::ran).sum() < START.toNanos();
        return Duration.ofNanos(
                starting
                        ? Math.max(all - waited - increase(now, ThreadTime::ran), all / MIN_PART_WHILE_STARTING)
                        : Math.max(all - waited, all / MIN_PART));
    }

    /** The sum over all threads, because work moves from one to the next. It is too high if several were busy at the same time. */
    private long increase(Map<String, ThreadTime> now, ToLongFunction<ThreadTime> figure) {
        return now.entrySet().stream()
                .mapToLong(thread -> figure.applyAsLong(thread.getValue())
                        - figure.applyAsLong(before.getOrDefault(thread.getKey(), ThreadTime.NONE)))
                .sum();
    }

    private Map<String, ThreadTime> times() {
        Map<String, ThreadTime> times = new HashMap<>();
        for (String thread : Objects.requireNonNullElse(threads.toFile().list(), NONE)) {
            try {
                String[] figures = Files.readString(threads.resolve(thread).resolve("schedstat"))
                        .split(" ");
                times.put(thread, new ThreadTime(Long.parseLong(figures[0]), Long.parseLong(figures[1])));
            } catch (IOException _) {
                // The thread has exited in the meantime.
            }
        }
        return times;
    }
}
