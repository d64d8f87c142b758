package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayWidthTest {

    @ParameterizedTest
    @CsvSource({"etcd, 4", "é, 1", "e\u0301, 1", "a\u00adb, 2", "日本, 4", "👍, 2", "👍🏽, 2", "🇩🇪, 2"})
    void countsColumns(String text, int columns) {
        assertThat(DisplayWidth.of(text)).isEqualTo(columns);
    }

    @Test
    void noCharacterHasANegativeWidth() {
        assertThat(IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                        .map(DisplayWidth::of)
                        .distinct())
                .containsExactlyInAnyOrder(0, 1, 2);
    }
}
