package dev.quorate.diagnosis.prompt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.SizeLog;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the prompt sees while members hang. */
class HealthProbeIT {

    /** It gives members two seconds, other calls five. */
    private static final Duration SOON = Duration.ofSeconds(4);

    private static final Polling POLLING = new Polling(Sleeper.real(), Duration.ofSeconds(30), Duration.ofMillis(100));

    @TempDir
    private Path home;

    @Test
    void seesSoonWhoHangs() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
                Connections connections = new Connections(sessions(etcd), new GrpcClients())) {
            SizeLog sizes = new SizeLog(new StateDirectory(home), Clock.systemUTC());
            HealthProbe probe =
                    new HealthProbe(sessions(etcd), connections, sizes, (result, _) -> DiagnosisRules.diagnose(result));
            // The first look also loads what it is made of, which may take more time than it gives members.
            assertThat(POLLING.until(() -> probe.probeOnce()
                            .filter(seen -> seen instanceof ClusterHealth health && health.healthy() == 3)
                            .isPresent()))
                    .isTrue();
            long cluster =
                    connections.client().membership().list(false).header().clusterId();
            assertThat(sizes.of(cluster)).hasSize(1);

            etcd.server(0).freeze();
            long start = System.nanoTime();
            Optional<SeenHealth> oneHangs = probe.probeOnce();
            TimeBounds.measureSince("the prompt sees a frozen member", start, SOON);
            assertThat(oneHangs).get().isInstanceOfSatisfying(ClusterHealth.class, health -> {
                assertThat(health.healthy()).isLessThanOrEqualTo(2);
                assertThat(health.total()).isEqualTo(3);
            });

            etcd.servers().forEach(EtcdServer::freeze);
            assertThat(probe.probeOnce()).contains(new SeenHealth.Silent());
            etcd.servers().forEach(EtcdServer::thaw);
        }
    }

    private static Sessions sessions(EtcdCluster etcd) {
        return new Sessions(new Session(Optional.of("c"), etcd.settings(), Session.Options.DEFAULT));
    }
}
