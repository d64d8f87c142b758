package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterProbe;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Watches the cluster of the session. */
record ClusterMonitors(Sessions sessions, Connections connections, Clock clock, RunningWork work) {

    /** @throws dev.quorate.base.failure.OperatorException if no member reports the state of the cluster */
    ClusterMonitor start(Duration interval) throws InterruptedException {
        Timeouts timeouts = sessions.current().etcd().timeouts();
        EtcdClient client = connections.client();
        return new ClusterMonitor(client, timeouts, clock, ClusterProbe.require(client, timeouts), interval);
    }

    LiveTop live(ClusterMonitor monitor) {
        return new LiveTop(monitor, sessions.current().cluster(), clock.getZone(), work);
    }

    BatchTop batch(ClusterMonitor monitor) {
        return new BatchTop(monitor, sessions.current().cluster());
    }

    /** Prints readings of a cluster one after another. */
    record BatchTop(ClusterMonitor monitor, Optional<String> cluster) {

        /** How long the first result waits for the second reading of the metrics, which rates need. */
        private static final Duration TIMEOUT = Duration.ofSeconds(3);

        /** @param count how many to print; empty for no end */
        void run(Optional<Integer> count, Consumer<View> out) throws InterruptedException {
            Sleeper sleeper = Sleeper.real();
            new Polling(sleeper, monitor.interval().plus(TIMEOUT), Duration.ofMillis(50)).until(this::hasRates);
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
}
