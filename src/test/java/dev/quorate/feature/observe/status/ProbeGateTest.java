package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.time.Sleeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProbeGateTest {

    private static final List<Integer> CLUSTERS = List.of(1, 2, 3, 4, 5, 6);

    @Test
    void probesThatOnlyWaitRunTogether() throws InterruptedException {
        var begun = new CountDownLatch(CLUSTERS.size());

        List<Boolean> together = new ProbeGate(2, () -> Duration.ZERO).all(CLUSTERS, _ -> {
            begun.countDown();
            return begun.await(30, TimeUnit.SECONDS);
        });

        assertThat(together).containsOnly(true);
    }

    @Test
    void probesThatNeedTheCpuTakeTurns() throws InterruptedException {
        var cpu = new AtomicInteger();
        var running = new AtomicInteger();

        List<Integer> atOnce = new ProbeGate(2, () -> Duration.ofSeconds(cpu.incrementAndGet())).all(CLUSTERS, _ -> {
            running.incrementAndGet();
            Sleeper.real().sleep(Duration.ofMillis(150));
            return running.getAndDecrement();
        });

        assertThat(atOnce).allMatch(count -> count <= 2);
    }
}
