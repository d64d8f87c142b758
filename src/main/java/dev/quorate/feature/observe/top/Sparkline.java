package dev.quorate.feature.observe.top;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Draws latencies as a row of bars. The scale is fixed, so that members can be compared: each level is three times slower. */
final class Sparkline {

    private static final String BARS = "▁▂▃▄▅▆▇";
    private static final String ASCII_BARS = "_.-=+*#";

    private Sparkline() {}

    /** @param latencies oldest first, empty where there was no answer; only the last {@code width} are drawn */
    static String of(List<Optional<Duration>> latencies, int width, boolean unicode) {
        String bars = unicode ? BARS : ASCII_BARS;
        StringBuilder line = new StringBuilder(" ".repeat(width));
        latencies.forEach(latency ->
                line.append(latency.map(time -> bars.charAt(level(time))).orElse('x')));
        return line.substring(line.length() - width);
    }

    private static int level(Duration time) {
        return (int) Math.clamp(Math.log(time.toNanos() / 1e6) / Math.log(3), 0, BARS.length() - 1);
    }
}
