package dev.quorate.feature.observe.top;

import dev.quorate.kernel.output.LiveScreen;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The live view of a cluster, until the operator leaves it. */
record LiveTop(ClusterMonitor monitor, Optional<String> cluster, ZoneId zone, RunningWork work) {

    /** The longest time between two frames. They show what is known by then, so no member delays them. */
    private static final Duration FRAME = Duration.ofSeconds(1);

    void run(LiveScreen screen) {
        try (screen) {
            TopControls controls = new TopControls(monitor.interval());
            ClusterReading reading = monitor.reading(cluster);
            while (!controls.left()) {
                reading = controls.paused() ? reading : monitor.reading(cluster);
                TopPainter painter = new TopPainter(zone, screen.columns(), screen.unicode());
                screen.show(painter.page(reading, controls, work.lines(reading)));
                ClusterReading shown = reading;
                screen.key(Collections.min(List.of(FRAME, controls.interval())))
                        .ifPresent(key -> controls.press(
                                key, painter.table(shown, controls).columns()));
                monitor.setInterval(controls.interval());
            }
        } catch (InterruptedException e) {
            // Ctrl-C is one of the keys that end the view.
            return;
        }
    }
}
