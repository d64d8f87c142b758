package dev.quorate.console.terminal;

import dev.quorate.base.concurrent.Daemons;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Frees memory after a line that needed a lot of it. A console stays open for days, and the JVM would otherwise keep what it
 * once used. The launcher sets how much the JVM may keep.
 */
public final class Memory {

    /** More than the console itself ever uses. */
    private static final long MUCH = 72L << 20;

    private Memory() {}

    static void giveBack() {
        if (Runtime.getRuntime().totalMemory() > MUCH) {
            Thread.ofPlatform().daemon().name("memory").start(System::gc);
        }
    }

    /**
     * Collects all garbage once a minute if the heap has grown. The serial collector would rather grow to its limit, by some
     * megabytes a minute while {@code top} or a watch runs.
     */
    public static void limitGrowth() {
        AtomicLong size = new AtomicLong(Runtime.getRuntime().totalMemory());
        var _ = Daemons.every(Duration.ofMinutes(1), "memory", () -> {
            if (Runtime.getRuntime().totalMemory() > size.get()) {
                System.gc();
            }
            size.set(Runtime.getRuntime().totalMemory());
        });
    }
}
