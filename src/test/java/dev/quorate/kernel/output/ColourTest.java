package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ColourTest {

    /** The steps of xterm's cube of colours, which begins at index 16. */
    private static final List<Integer> LEVELS = List.of(0, 95, 135, 175, 215, 255);

    @ParameterizedTest
    @EnumSource
    void isReadableOnWhiteAndOnBlack(Colour colour) {
        int cube = colour.index(Palette.of(Map.of("TERM", "xterm-256color"))) - 16;

        double luminance = 0.2126 * linear(cube / 36) + 0.7152 * linear(cube / 6 % 6) + 0.0722 * linear(cube % 6);

        assertThat(1.05 / (luminance + 0.05)).as("contrast on white").isGreaterThan(3.95);
        assertThat((luminance + 0.05) / 0.05).as("contrast on black").isGreaterThan(3.95);
    }

    /** As in the relative luminance of WCAG 2. */
    private static double linear(int step) {
        return step == 0 ? 0 : Math.pow((LEVELS.get(step) / 255.0 + 0.055) / 1.055, 2.4);
    }
}
