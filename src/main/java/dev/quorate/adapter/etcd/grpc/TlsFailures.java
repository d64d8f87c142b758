package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a TLS handshake failed: the client rejected the server's certificate, or the server rejected the
 * client's.
 */
final class TlsFailures {

    /** The alert etcd sends if it cannot read its own certificate, before it has seen the client's. */
    private static final String INTERNAL_ERROR = "internal_error";

    private static final EndpointProblem SERVER_WITHOUT_CERTIFICATE = new EndpointProblem(
            "it has no usable certificate of its own: its key or certificate is missing or unreadable, or they do not"
                    + " match ("
                    + INTERNAL_ERROR + ")",
            "see its log, which names the file: host logs; cluster drift compares the files of a cluster on record");

    private static final String ALERT = "Received fatal alert: ";

    private final Endpoint endpoint;
    private final TransportSecurity security;
    private final Clock clock = Clock.systemUTC();

    TlsFailures(Endpoint endpoint, TransportSecurity security) {
        this.endpoint = endpoint;
        this.security = security;
    }

    /** @param shown the server's certificates, if they could be read */
    EndpointProblem explain(SSLException failure, List<X509Certificate> shown) {
        String alert = alert(failure);
        if (alert != null) {
            return refused(alert);
        }
        return faultOf(shown)
                .or(this::ownFault)
                .orElseGet(() -> new EndpointProblem(
                        "the TLS handshake failed: " + failure.getMessage(),
                        "check its TLS settings: --cipher-suites, --tls-min-version"));
    }

    /** The fault in the server's certificates; empty if they are not verified. */
    private Optional<EndpointProblem> faultOf(List<X509Certificate> shown) {
        if (shown.isEmpty() || !security.verifies()) {
            return Optional.empty();
        }
        return security.faultsOf(shown, endpoint.host()).look(clock.instant());
    }

    /** What is wrong with the client's own certificate, as far as the client can check it. */
    Optional<EndpointProblem> ownFault() {
        return security.ownFaults().flatMap(faults -> faults.look(clock.instant()));
    }

    static EndpointProblem noClientCertificate(String evidence) {
        return new EndpointProblem(
                "it asks for a client certificate and none is given (" + evidence + ")",
                "give one with --cert and --key");
    }

    private EndpointProblem refused(String alert) {
        if (alert.equals("protocol_version")) {
            return new EndpointProblem("it refuses our TLS versions (1.2 and 1.3)", "raise its --tls-max-version");
        }
        if (alert.equals(INTERNAL_ERROR)) {
            return ownFault().orElse(SERVER_WITHOUT_CERTIFICATE);
        }
        Optional<ClientCertificateFaults> own = security.ownFaults();
        if (own.isEmpty()) {
            return noClientCertificate(alert);
        }
        return own.get()
                .look(clock.instant())
                .orElseGet(() -> new EndpointProblem(
                        "it refused the client certificate of "
                                + Certificates.name(own.get().chain().getFirst()) + " (" + alert
                                + "), for a reason that cannot be seen from here",
                        "look for \"rejected connection\" in its log; check that its --trusted-ca-file has the current"
                                + " authority "
                                + Certificates.issuer(own.get().chain().getLast()) + ", and its clock"));
    }

    private static @Nullable String alert(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && message.contains(ALERT)) {
                return message.substring(message.indexOf(ALERT) + ALERT.length())
                        .strip();
            }
        }
        return null;
    }
}
