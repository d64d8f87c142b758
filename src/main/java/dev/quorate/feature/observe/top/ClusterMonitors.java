package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterProbe;
import java.time.Clock;
import java.time.Duration;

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
}
