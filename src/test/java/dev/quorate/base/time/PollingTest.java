package dev.quorate.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollingTest {

    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void checksOnceMoreWhenThePausesHaveUsedUpTheTime() throws InterruptedException {
        var polling = new Polling(_ -> {}, Duration.ofHours(3), Duration.ofHours(1));

        assertThat(polling.until(() -> checks.incrementAndGet() < 0)).isFalse();
        assertThat(checks).hasValue(4);
    }

    @Test
    void countsTheTimeOfSlowChecks() throws InterruptedException {
        var polling = new Polling(Sleeper.real(), Duration.ofMillis(20), Duration.ofMillis(1));

        boolean held = polling.until(() -> {
            Thread.sleep(polling.limit());
            return checks.incrementAndGet() < 0;
        });

        assertThat(held).isFalse();
        assertThat(checks).hasValue(2);
    }
}
