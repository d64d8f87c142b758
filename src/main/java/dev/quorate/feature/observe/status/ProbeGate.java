package dev.quorate.feature.observe.status;

import dev.quorate.base.concurrent.ParallelWork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets probes begin as fast as this machine can serve them. If the TLS handshakes of 50 clusters share two CPUs, all of them time out, and
 * healthy clusters look dead. So only a few probes run at first, and more begin whenever those are only waiting.
 */
final class ProbeGate {

    private static final Duration TICK = Duration.ofMillis(100);

    /** Less CPU time than this in a tick means that the probes are waiting for the network. */
    private static final Duration IDLE = Duration.ofMillis(15);

    /** A background job may keep the process busy all the time. */
    private static final int MAX_TICKS = 50;

    private final int width;
    private final Supplier<Duration> cpuTime;
    private final Semaphore places;
    private final Lock turn = new ReentrantLock();
    private final AtomicInteger running = new AtomicInteger();

    ProbeGate() {
        this(
                2 * Runtime.getRuntime().availableProcessors(),
                () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
    }

    ProbeGate(int width, Supplier<Duration> cpuTime) {
        this.width = width;
        this.cpuTime = cpuTime;
        this.places = new Semaphore(width);
    }

    <T, R> List<R> all(List<T> items, ParallelWork.Work<T, R> probe) throws InterruptedException {
        return new ParallelWork(items.size()).all(items, item -> {
            enter();
            try {
                return probe.on(item);
            } finally {
                if (running.decrementAndGet() < width) {
                    places.release();
                }
            }
        });
    }

    private void enter() throws InterruptedException {
        turn.lockInterruptibly();
        try {
            Duration before = cpuTime.get();
            for (int tick = 1; !places.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS); tick++) {
                Duration now = cpuTime.get();
                if (now.minus(before).compareTo(IDLE) < 0 || tick >= MAX_TICKS) {
                    places.release(width);
                }
                before = now;
            }
            running.incrementAndGet();
        } finally {
            turn.unlock();
        }
    }
}
