package dev.quorate.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoDurationTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0s",
        "1, 1ns",
        "999, 999ns",
        "1000, 1µs",
        "1500, 1.5µs",
        "3004749, 3.004749ms",
        "3618550, 3.61855ms",
        "100000000, 100ms",
        "5001028529, 5.001028529s",
        "60000000000, 1m0s",
        "90500000000, 1m30.5s",
        "3600000000000, 1h0m0s",
        "-1500000, -1.5ms",
    })
    void writesAsGoDoes(long nanoseconds, String text) {
        assertThat(GoDuration.text(Duration.ofNanos(nanoseconds))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "10m0s, 600000000000",
        "600s, 600000000000",
        "1h, 3600000000000",
        "1.5s, 1500000000",
        ".5ms, 500000",
        "1.us, 1000",
        "1h2m3s4ms5us6ns, 3723004005006",
        "-1.5h, -5400000000000",
        "+3µs, 3000",
        "9223372036854775807ns, 9223372036854775807",
    })
    void readsWhatGoReads(String text, long nanoseconds) {
        assertThat(GoDuration.parse(text)).contains(Duration.ofNanos(nanoseconds));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "5",
                "s",
                "1d",
                "1h 2m",
                "1h,",
                "x1h",
                "1..s",
                "--1s",
                "9223372036854775808ns",
                "9999999h"
            })
    void readsNothingElse(String text) {
        assertThat(GoDuration.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0s",
        "600000, 10m",
        "3600000, 1h",
        "5400000, 1h30m",
        "3605000, 1h0m5s",
        "1500, 1.5s",
        "86400000, 24h"
    })
    void writesBrieflyWhatOneWouldType(long milliseconds, String text) {
        Duration duration = Duration.ofMillis(milliseconds);

        assertThat(GoDuration.brief(duration)).isEqualTo(text);
        assertThat(GoDuration.parse(text)).contains(duration);
    }
}
