package dev.quorate.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedClientTest {

    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private static String rejected(String time, String port, String address, String error) {
        return """
                {"level":"warn","ts":"2027-01-01T%s:00Z","msg":"rejected connection on %s endpoint","remote-addr":"%s","error":"%s"}""".formatted(time, port, address, error);
    }

    private static List<String> refusals(String... log) {
        return RefusedClient.recentIn("etcd1", List.of(log), NOW).stream()
                .map(each -> each.client() + " " + each.reason().id() + " " + each.times())
                .toList();
    }

    @Test
    void groupsByClientAndReason() {
        assertThat(refusals(
                        rejected(
                                "11:58",
                                "client",
                                "192.0.2.7:4711",
                                "tls: x509: certificate signed by unknown authority"),
                        rejected(
                                "11:59",
                                "client",
                                "192.0.2.7:4712",
                                "tls: x509: certificate signed by unknown authority"),
                        rejected("11:59", "client", "[2001:db8::7]:80", "remote error: tls: bad certificate"),
                        "{\"level\":\"warn\",\"msg\":\"invalid authentication was requested\",\"user\":\"patroni\"}"))
                .containsExactly("192.0.2.7 unknown-authority 2", "2001:db8::7 distrust 1", "user patroni login 1");
    }

    @Test
    void skipsPeersPortScansAndWhatIsOver() {
        assertThat(refusals(
                        rejected("11:58", "client", "192.0.2.5:1", "remote error: tls: bad certificate"),
                        "{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}",
                        rejected("10:30", "client", "192.0.2.6:1", "remote error: tls: bad certificate"),
                        rejected("11:59", "peer", "192.0.2.7:1", "remote error: tls: bad certificate"),
                        rejected("11:59", "client", "192.0.2.8:1", "EOF")))
                .isEmpty();
    }

    @Test
    void readsTheLogOfEtcd34() {
        assertThat(refusals(
                        "rejected connection from \"192.0.2.7:4711\" (error \"tls: client didn't provide a certificate\", ServerName \"\")",
                        "invalid authentication request to user a\u001b[2J was issued"))
                .hasSize(2)
                .contains("192.0.2.7 no-certificate 1")
                .noneMatch(text -> text.contains("\u001b"));
    }

    @Test
    void aFewAbandonedHandshakesAreNoLockOut() {
        String line = rejected("11:59", "client", "192.0.2.7:1", "local error: tls: bad record MAC");

        assertThat(RefusedClient.in("etcd1", List.of(line, line)))
                .singleElement()
                .matches(each -> !each.isLockedOut());
        assertThat(RefusedClient.in("etcd1", List.of(line, line, line)))
                .singleElement()
                .matches(RefusedClient::isLockedOut);
    }
}
