package dev.quorate.feature.observe.top;

import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.output.View;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints readings of a cluster one after another. */
record BatchTop(ClusterMonitor monitor, Optional<String> cluster) {

    /** How long the first result waits for the second reading of the metrics, which rates need. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** @param count how many to print; empty for no end */
    void run(Optional<Integer> count, Consumer<View> out) throws InterruptedException {
        Sleeper sleeper = Sleeper.real();
        new Polling(sleeper, monitor.interval().plus(PATIENCE), Duration.ofMillis(50)).until(this::hasRates);
        for (int printed = 0; count.isEmpty() || printed < count.get(); printed++) {
            if (printed > 0) {
                sleeper.sleep(monitor.interval());
            }
            out.accept(new TopView(monitor.reading(cluster)));
        }
    }

    private boolean hasRates() {
        return monitor.reading(cluster).members().stream()
                .filter(member -> member.status().isPresent())
                .allMatch(member ->
                        member.metrics().flatMap(RecentMetrics::latest).isPresent());
    }
}
