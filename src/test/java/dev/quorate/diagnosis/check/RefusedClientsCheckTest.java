package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.clients.RefusalReason;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.session.health.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedClientsCheckTest {

    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "192.0.2.7, 3, 10, 1",
        "192.0.2.7, 1, 10, 0",
        "192.0.2.7, 50, 600, 0",
        "127.0.0.1, 3, 10, 0",
        "127.0.0.1, 50, 10, 1"
    })
    void reportsOnlyAClientThatKeepsBeingRefused(String address, int times, int secondsAgo, int warnings) {
        var refused = new RefusedClient(
                "etcd1",
                address,
                RefusalReason.NO_CERTIFICATE,
                times,
                Optional.of(NOW.minusSeconds(secondsAgo)),
                false);
        var hosts = new Readings.Hosts(
                List.of(),
                List.of(new HostReply<>("etcd1", Optional.of(List.of(refused)), Optional.empty())),
                Map.of());

        assertThat(SampleReadings.outcome(
                                "refused-clients",
                                new ClusterState(1, List.of(), Optional.empty()),
                                SampleReadings.of(Readings.Store.NONE, Readings.Backups.NONE, hosts),
                                NOW)
                        .findings())
                .hasSize(warnings);
    }
}
