package dev.quorate.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {

    @ParameterizedTest
    @CsvSource({"PT0S, 0s", "PT36H, 36h", "P30D, 30d"})
    void writesDaysOnlyForOneOrMoreWholeDays(Duration length, String text) {
        assertThat(DurationText.text(length)).isEqualTo(text);
    }
}
