package dev.quorate.feature.observe.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RevisionRateTest {

    private final RevisionRate rate = new RevisionRate();

    /** Reads the revision each second. Members are queried every 30 s, and 10 revisions are written per second. */
    private Optional<Double> after(int seconds) {
        Optional<Double> last = Optional.empty();
        for (int second = 0; second <= seconds; second++) {
            last = rate.add(second / 30 * 300L, second * 1_000_000_000L, Duration.ofSeconds(30));
        }
        return last;
    }

    @Test
    void isEmptyBeforeTheSecondQuery() {
        assertThat(after(20)).isEmpty();
    }

    @Test
    void isTheSameBetweenTwoQueries() {
        assertThat(after(299)).contains(10.0);
    }
}
