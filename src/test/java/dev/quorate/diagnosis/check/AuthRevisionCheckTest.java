package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuthRevisionCheckTest {

    @Test
    void reportsOnlyADifferenceThatLasts() {
        assertThat(MetricChecks.authDifference(Map.of("a", period(4, 4), "b", period(9, 9))))
                .contains("a 4, b 9");
        assertThat(MetricChecks.authDifference(Map.of("a", period(4, 4), "b", period(4, 5))))
                .isEmpty();
        assertThat(MetricChecks.authDifference(Map.of("a", period(4, 4), "b", period(4, 4))))
                .isEmpty();
    }

    private static MetricsPeriod period(int before, int after) {
        String name = "etcd_debugging_auth_revision ";
        return new MetricsPeriod(Metrics.parse(name + before), Metrics.parse(name + after), Duration.ofSeconds(1));
    }
}
