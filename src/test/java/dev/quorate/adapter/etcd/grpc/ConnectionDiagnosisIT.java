package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.BlackHole;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way not to reach etcd has its own words, and is told within the dial timeout and a moment. */
final class ConnectionDiagnosisIT {

    private static final Duration DIAL = Duration.ofSeconds(2);
    private static EtcdCluster secure;
    private static EtcdCluster plain;

    @BeforeAll
    static void start() {
        secure = EtcdCluster.of(EtcdBinaries.V3_5).mutualTls().start();
        plain = EtcdCluster.of(EtcdBinaries.V3_5).start();
    }

    @AfterAll
    static void stop() {
        secure.close();
        plain.close();
    }

    @Test
    void nothingListens() throws IOException {
        Endpoint free = new Endpoint("http://127.0.0.1:" + TestPorts.next("127.0.0.1"));

        Failure failure = failure(EtcdSettings.Tls.NONE, free);

        assertThat(failure.what())
                .isEqualTo("cannot connect to " + free + ": nothing is listening on this port (connection refused)");
        assertThat(failure.hint()).startsWith("check that etcd is running");
        assertThat(failure.exitCode()).isEqualTo(ExitCode.BAD_CONNECTION);
    }

    /** etcd logs each handshake that it rejects, and a diagnosis would take those lines for a client's. */
    @Test
    void anUnusedClientDoesNotKeepConnecting() throws IOException {
        int port = TestPorts.next("127.0.0.1");
        try (EtcdClient client = client(EtcdSettings.Tls.NONE, List.of(new Endpoint("http://127.0.0.1:" + port)))) {
            assertThatThrownBy(() -> client.membership().list(false)).isInstanceOf(OperatorException.class);

            try (var later = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                later.setSoTimeout(3000); // gRPC would try again after one second, and again 1.6 seconds later
                assertThatThrownBy(later::accept).isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    void nameDoesNotResolve() {
        Failure failure = failure(EtcdSettings.Tls.NONE, new Endpoint("http://no-such-host.invalid:2379"));

        assertThat(failure.what())
                .isEqualTo("cannot connect to http://no-such-host.invalid:2379: the host name no-such-host.invalid"
                        + " cannot be resolved (no such host)");
    }

    @Test
    void hostDoesNotAnswer() throws IOException {
        try (BlackHole hole = BlackHole.open()) {
            Failure failure = failure(EtcdSettings.Tls.NONE, hole.endpoint("http"));

            assertThat(failure.what()).endsWith("the connection attempt timed out after 2s");
            assertThat(failure.hint()).startsWith("check that the host is up");
        }
    }

    @Test
    void processHangs() {
        try (EtcdCluster frozen = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            frozen.server(0).freeze();

            Failure failure = attempt(EtcdSettings.Tls.NONE, frozen.endpoints().getFirst());

            assertThat(failure.what()).endsWith("the server accepts connections but does not respond");
        }
    }

    @Test
    void tlsToAPlainPort() {
        Endpoint endpoint = new Endpoint("https://" + plain.server(0).authority());

        Failure failure = failure(secure.settings().tls(), endpoint);

        assertThat(failure.what()).endsWith("the server does not use TLS");
        assertThat(failure.hint()).contains("http://" + endpoint.authority());
    }

    @Test
    void plainToATlsPort() {
        Endpoint endpoint = new Endpoint("http://" + secure.server(0).authority());

        Failure failure = failure(EtcdSettings.Tls.NONE, endpoint);

        assertThat(failure.what()).endsWith("the server requires TLS");
        assertThat(failure.hint()).contains("https://" + endpoint.authority());
    }

    @Test
    void unknownAuthority() {
        EtcdSettings.Tls tls = new EtcdSettings.Tls(
                Optional.of(secure.certificates().foreignAuthority()), Optional.empty(), Optional.empty(), false);

        Failure failure = failure(tls, secure.endpoints().getFirst());

        assertThat(failure.what()).endsWith("the server certificate was issued by an unknown CA: CN=ca");
        assertThat(failure.hint()).contains("--cacert");
    }

    @Test
    void authorityOfTheSystemDoesNotKnowIt() {
        Failure failure = failure(EtcdSettings.Tls.NONE, secure.endpoints().getFirst());

        assertThat(failure.what()).contains("unknown CA: CN=ca");
    }

    @Test
    void nameNotInTheCertificate() {
        try (EtcdCluster misnamed = EtcdCluster.of(EtcdBinaries.V3_5)
                .mutualTls()
                .serverCertificate(TestCertificates::misnamedServer)
                .start()) {
            Failure failure =
                    failure(misnamed.settings().tls(), misnamed.endpoints().getFirst());

            assertThat(failure.what())
                    .endsWith("the server certificate is valid for etcd.example, 192.0.2.7, not for 127.0.0.1");
        }
    }

    @Test
    void serverCertificateExpired() {
        try (EtcdCluster expired = EtcdCluster.of(EtcdBinaries.V3_5)
                .mutualTls()
                .serverCertificate(TestCertificates::expiredServer)
                .start()) {
            Failure failure =
                    failure(expired.settings().tls(), expired.endpoints().getFirst());

            assertThat(failure.what())
                    .containsPattern("the server certificate expired on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d UTC");
        }
    }

    @Test
    void skippingVerificationAcceptsAnyServer() {
        try (EtcdCluster expired = EtcdCluster.of(EtcdBinaries.V3_5)
                .serverTls()
                .serverCertificate(TestCertificates::expiredServer)
                .start()) {
            EtcdSettings.Tls careless =
                    new EtcdSettings.Tls(Optional.empty(), Optional.empty(), Optional.empty(), true);

            try (EtcdClient client = client(careless, expired.endpoints())) {
                assertThat(client.membership().list(false).members()).hasSize(1);
            }
        }
    }

    @Test
    void clientCertificateMissing() {
        EtcdSettings.Tls tls = new EtcdSettings.Tls(
                Optional.of(secure.certificates().authority()), Optional.empty(), Optional.empty(), false);

        Failure failure = failure(tls, secure.endpoints().getFirst());

        assertThat(failure.what()).contains("the server requires a client certificate, but none was specified");
        assertThat(failure.hint()).isEqualTo("specify a client certificate with --cert and --key");
    }

    @Test
    void clientCertificateExpired() {
        Failure failure = failure(
                secure.tls(secure.certificates().expiredClient()),
                secure.endpoints().getFirst());

        assertThat(failure.what()).contains("the server rejected the client certificate, which expired on ");
    }

    @Test
    void clientCertificateOfAnotherAuthority() {
        Failure failure = failure(
                secure.tls(secure.certificates().foreignClient()),
                secure.endpoints().getFirst());

        assertThat(failure.what())
                .contains("the server rejected the client certificate: it was issued by CN=foreign-ca");
    }

    @Test
    void clientCertificateRevoked(@TempDir Path home) {
        Path list = home.resolve("clients.crl");
        try (EtcdCluster listed = EtcdCluster.of(EtcdBinaries.V3_5)
                .mutualTls()
                .with("--client-crl-file=" + list)
                .before(cluster -> copy(
                        cluster.certificates()
                                .revocationList(cluster.certificates().client("banished")),
                        list))
                .start()) {
            Failure failure = failure(
                    listed.tls(listed.certificates().client("banished")),
                    listed.endpoints().getFirst());

            assertThat(failure.what()).endsWith(": the server closed the connection right after the TLS handshake");
            assertThat(failure.hint()).contains("check whether the client certificate is revoked (client-crl-file)");
        }
    }

    private static void copy(Path file, Path target) {
        try {
            Files.copy(file, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void certificateWithoutItsKey() {
        EtcdSettings.Tls tls = new EtcdSettings.Tls(
                Optional.empty(), Optional.of(secure.certificates().client().certificate()), Optional.empty(), false);

        assertThat(failure(tls, secure.endpoints().getFirst()).what())
                .isEqualTo("a client certificate was specified without its key");
    }

    @Test
    void fileThatIsNotThere() {
        EtcdSettings.Tls tls =
                new EtcdSettings.Tls(Optional.of(Path.of("/no/ca.crt")), Optional.empty(), Optional.empty(), false);

        assertThat(failure(tls, secure.endpoints().getFirst()).what())
                .isEqualTo("open /no/ca.crt: no such file or directory");
    }

    @Test
    void listsTheCauseOfEachEndpoint() throws IOException {
        Endpoint refused = new Endpoint("https://127.0.0.1:" + TestPorts.next("127.0.0.1"));
        Endpoint plainText = new Endpoint("https://" + plain.server(0).authority());

        Failure failure = failure(secure.settings().tls(), refused, plainText);

        assertThat(failure.what())
                .isEqualTo("cannot connect to any endpoint:\n  " + refused
                        + ": nothing is listening on this port (connection refused)\n  " + plainText
                        + ": the server does not use TLS");
    }

    @Test
    void everyKindOfKeyIsPresented() {
        TestCertificates certificates = secure.certificates();
        List<TestCertificates.Pair> pairs = List.of(
                certificates.clientWithKey("rsa", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"),
                certificates.clientWithKey("p384", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-384"),
                certificates.clientWithKey("p521", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-521"),
                certificates.clientWithKey("ed25519", "-algorithm", "ED25519"));

        for (TestCertificates.Pair pair : pairs) {
            try (EtcdClient client = client(secure.tls(pair), secure.endpoints())) {
                assertThat(client.membership().list(true).members()).hasSize(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-algorithm ED25519", "-algorithm EC -pkeyopt ec_paramgen_curve:P-521"})
    void serverKeysThatBoringSslRefusesWork(String key) {
        try (EtcdCluster unusual = EtcdCluster.of(EtcdBinaries.V3_5)
                        .mutualTls()
                        .serverCertificate(certificates -> certificates.clientWithKey("unusual", key.split(" ")))
                        .start();
                EtcdClient client = client(unusual.settings().tls(), unusual.endpoints())) {
            assertThat(client.membership().list(true).members()).hasSize(1);
        }
    }

    @Test
    void schemeDecidesOverCertificates() {
        Endpoint noScheme = new Endpoint(secure.server(0).authority());
        Endpoint http = plain.endpoints().getFirst();

        try (EtcdClient tls = client(secure.settings().tls(), List.of(noScheme));
                EtcdClient clear = client(secure.settings().tls(), List.of(http))) {
            assertThat(tls.membership().list(false).members()).hasSize(1);
            assertThat(clear.membership().list(false).members()).hasSize(1);
        }
    }

    private static Failure failure(EtcdSettings.Tls tls, Endpoint... endpoints) {
        return Diagnoses.finished(() -> attempt(tls, endpoints));
    }

    private static Failure attempt(EtcdSettings.Tls tls, Endpoint... endpoints) {
        try (EtcdClient client = client(tls, List.of(endpoints))) {
            long start = System.nanoTime();
            OperatorException thrown = catchThrowableOfType(
                    OperatorException.class,
                    () -> client.keys().range(RangeRequest.of(KeyRange.single(Bytes.of("foo")))));
            TimeBounds.measureSince("a connection that fails is explained", start, DIAL.multipliedBy(2));
            return thrown.failure();
        }
    }

    private static EtcdClient client(EtcdSettings.Tls tls, List<Endpoint> endpoints) {
        return new GrpcClients()
                .connect(new EtcdSettings(
                        endpoints,
                        tls,
                        Optional.empty(),
                        EtcdSettings.Timeouts.DEFAULT,
                        EtcdSettings.KeepAlive.DEFAULT));
    }
}
