package dev.quorate.base.job;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of one job, which all of its threads share. */
public final class JobScope {

    private static final ThreadLocal<@Nullable JobScope> CURRENT = new InheritableThreadLocal<>();

    private static final List<String> IGNORING_KEYS = List.of("sh", "-c", "trap '' INT QUIT TSTP; exec \"$@\"", "sh");

    private final Clock real;
    private final Clock working;
    private final Instant start;
    private final Map<JobLocal<?>, Object> values = new ConcurrentHashMap<>();
    private final Queue<Runnable> releases = new ConcurrentLinkedQueue<>();
    private final Queue<ProgressMeter> meters = new ConcurrentLinkedQueue<>();

    /** @param working stops while the job waits for an answer */
    public JobScope(Clock real, Clock working) {
        this.real = real;
        this.working = working;
        this.start = real.instant();
    }

    static Optional<JobScope> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** When the job of the calling thread was started; empty outside of jobs. */
    public static Optional<Instant> start() {
        return current().map(job -> job.start);
    }

    /** Whether the calling thread belongs to a job. */
    public static boolean isActive() {
        return current().isPresent();
    }

    /**
     * The command line that starts the program {@code words}. A program of a job ignores Ctrl-C and Ctrl-Z, which the
     * terminal sends to all programs of the console.
     */
    public static List<String> commandLine(List<String> words) {
        return isActive()
                ? Stream.concat(IGNORING_KEYS.stream(), words.stream()).toList()
                : words;
    }

    /** Runs {@code job} on the calling thread, then releases its values. */
    public <T> T run(Supplier<T> job) {
        CURRENT.set(this);
        try {
            return job.get();
        } finally {
            CURRENT.remove();
            releases.forEach(Runnable::run);
        }
    }

    /** How far the job is. If one task contains another, as a plan does a snapshot, it is that of the outer one. */
    public Optional<JobProgress> progress() {
        return Optional.ofNullable(meters.peek()).flatMap(ProgressMeter::read);
    }

    ProgressMeter newMeter() {
        ProgressMeter meter = new ProgressMeter(real, working, meters::remove);
        meters.add(meter);
        return meter;
    }

    @SuppressWarnings("unchecked")
    <T> T valueOf(JobLocal<T> local, Supplier<T> initial, Consumer<T> release) {
        return (T) values.computeIfAbsent(local, _ -> {
            T value = initial.get();
            releases.add(() -> release.accept(value));
            return value;
        });
    }
}
