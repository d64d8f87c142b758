package dev.quorate.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class AgentClockTest {
    private static final Instant NOW = Instant.parse("2026-12-29T12:00:00Z");

    private final AgentClock clock = new AgentClock(Clock.fixed(NOW, ZoneOffset.UTC));

    @Test
    void keepsRunningAfterTheSystemClockWasSetFarBack() throws InterruptedException {
        clock.continueFrom(NOW.plusSeconds(600));

        Thread.sleep(20);

        assertThat(clock.instant()).isAfterOrEqualTo(NOW.plusSeconds(600).plusMillis(20));
        assertThat(clock.setBack()).isPresent();
    }

    @Test
    void waitsForTheSystemClockAfterASmallStepBack() throws InterruptedException {
        clock.continueFrom(NOW.plusMillis(500));

        Thread.sleep(20);

        assertThat(clock.instant()).isEqualTo(NOW.plusMillis(500));
        assertThat(clock.setBack()).isEmpty();
    }
}
