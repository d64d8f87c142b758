package dev.quorate.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.snapshot.Retention;
import dev.quorate.testing.MovableClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupAgentTest {

    @Test
    void takesAFailureForNewByItsCauseAndNotByItsRequest() {
        assertThat(BackupAgent.kind("the account is full. RequestId:5d1c-a0ff Time:2026-12-26T19:15:11Z"))
                .isEqualTo(BackupAgent.kind("the account is full. RequestId:e7b2-9c3d Time:2026-12-26T19:15:14Z"))
                .isNotEqualTo(BackupAgent.kind("the key is wrong. RequestId:5d1c-a0ff Time:2026-12-26T19:15:11Z"));
    }

    @Test
    void theRetainedSpanIsKeepTimesEveryUnlessWithinIsLonger() {
        assertThat(span(24, Duration.ZERO)).hasHours(24);
        assertThat(span(24, Duration.ofDays(7))).hasDays(7);
        assertThat(span(Integer.MAX_VALUE, Duration.ZERO)).hasDays(36_500);
    }

    private static Duration span(int keep, Duration within) {
        return new BackupAgentSettings(Duration.ofHours(1), new Retention(keep, within), false)
                .span()
                .length();
    }

    @Test
    void itsClockWaitsAfterASmallStepBackAndReportsALargeOne() {
        Instant start = Instant.parse("2026-03-01T10:00:00Z");
        MovableClock system = new MovableClock(start);
        AgentClock clock = new AgentClock(system);
        assertThat(clock.instant()).isEqualTo(start);

        system.advance(Duration.ofMillis(-500));
        assertThat(clock.setBack()).isEmpty();
        system.advance(Duration.ofMinutes(-10));

        assertThat(clock.instant()).isAfterOrEqualTo(start);
        assertThat(clock.setBack()).isPresent();
    }

    @Test
    void aStalledWatchIsRepeatedWithLargeAnswersAndThenGivenUp() {
        WatchStalls stalls = new WatchStalls();

        stalls.add(81);
        assertThat(stalls.requestFrom(81).background()).isFalse();
        assertThat(stalls.requestFrom(82).background()).isTrue();
        stalls.add(81);

        assertThatThrownBy(() -> stalls.requestFrom(81)).isInstanceOf(GapException.class);
    }
}
