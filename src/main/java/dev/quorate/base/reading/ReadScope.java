package dev.quorate.base.reading;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of a command during which a host is asked the same question only once. Outside of a scope, nothing is remembered.
 *
 * <p>Scopes nest, and threads inherit them. What one scope forgets, the scopes around it forget too. Those beside it do not, so steps
 * that run at the same time on different hosts do not disturb each other. All moments are values of {@link #now}.
 */
public final class ReadScope implements AutoCloseable {

    /** Slow work, such as a download, is a wait too. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private static final long ORIGIN = System.nanoTime();
    private static final AtomicLong LATEST = new AtomicLong();
    private static final ThreadLocal<@Nullable ReadScope> CURRENT = new InheritableThreadLocal<>();
    private static final ThreadLocal<@Nullable Long> WOKEN = new InheritableThreadLocal<>();

    private final @Nullable ReadScope outer;
    private final Map<Object, Object> values;
    private final List<Object> topics;
    private final List<Object> expected = new CopyOnWriteArrayList<>();
    private final long freshSince;
    private final AtomicLong forgotten;
    private volatile boolean open = true;

    private ReadScope(List<Object> topics, long freshSince) {
        ReadScope around = current().orElse(null);
        this.outer = around;
        this.topics = topics;
        this.values = around == null ? new ConcurrentHashMap<>() : around.values;
        this.freshSince = Math.max(freshSince, around == null ? 0 : around.freshSince);
        this.forgotten = new AtomicLong(around == null ? 0 : around.forgotten.get());
        if (around != null && freshSince == 0) {
            expected.addAll(around.expected);
        }
        CURRENT.set(this);
    }

    /** Lets the scopes within share what they read. */
    public static ReadScope open() {
        return new ReadScope(inheritedTopics(), 0);
    }

    /** For work that a command may repeat. If one of its reads is forgotten by then, all are sent again in one request. */
    public static ReadScope about(Object topic) {
        return new ReadScope(
                Stream.concat(Stream.of(topic), inheritedTopics().stream()).toList(), 0);
    }

    /** For work that is followed by {@code topics}. Their forgotten reads travel with the next request. */
    public static ReadScope expecting(List<?> topics) {
        ReadScope scope = open();
        scope.expected.addAll(topics);
        return scope;
    }

    /** Uses nothing that was read before now, and tries a host again that did not respond. */
    public static ReadScope afresh(Object topic) {
        return new ReadScope(List.of(topic), now());
    }

    /** Sends every read to the host when it is made, for readings whose order matters or that are compared with each other. */
    public static ReadScope unremembered() {
        return new ReadScope(List.of(), Long.MAX_VALUE);
    }

    private static List<Object> inheritedTopics() {
        return current().map(ReadScope::topics).orElse(List.of());
    }

    public static Optional<ReadScope> current() {
        return Optional.ofNullable(CURRENT.get()).filter(scope -> scope.open);
    }

    /** Belongs after a change, and after an answer from the operator. */
    public static void forget() {
        long now = now();
        for (ReadScope scope = CURRENT.get(); scope != null; scope = scope.outer) {
            scope.forgotten.accumulateAndGet(now, Math::max);
        }
    }

    /** The calling thread forgets. The others have not waited. */
    public static void afterSleep() {
        WOKEN.set(now());
    }

    /** Nanoseconds since some origin, and never the same value twice. */
    public static long now() {
        return LATEST.updateAndGet(last -> Math.max(last + 1, System.nanoTime() - ORIGIN));
    }

    /** Whether the calling thread may use the result of a read that was asked for at {@code moment}. */
    public boolean accepts(long moment) {
        return acceptsSilence(moment)
                && moment > forgotten.get()
                && moment > Objects.requireNonNullElse(WOKEN.get(), 0L);
    }

    /** Whether a host that did not respond to an attempt made at {@code moment} still counts as silent. No change revives a host. */
    public boolean acceptsSilence(long moment) {
        return moment > freshSince && now() - moment < MAX_AGE.toNanos();
    }

    public boolean remembers() {
        return freshSince != Long.MAX_VALUE;
    }

    /** The innermost first. */
    public List<Object> topics() {
        return topics;
    }

    /** A {@link #value} that holds connections. */
    public interface Resource {
        void release();
    }

    public List<Object> expected() {
        return List.copyOf(expected);
    }

    /** What {@code owner} keeps until the outermost scope is closed. */
    public <T> T value(Object owner, Class<T> type, Supplier<T> initial) {
        return type.cast(values.computeIfAbsent(owner, _ -> initial.get()));
    }

    @Override
    public void close() {
        open = false;
        CURRENT.set(outer);
        if (outer == null) {
            values.values().stream()
                    .filter(Resource.class::isInstance)
                    .map(Resource.class::cast)
                    .forEach(Resource::release);
            values.clear();
        }
    }
}
