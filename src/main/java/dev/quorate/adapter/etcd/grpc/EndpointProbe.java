package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Probes one endpoint with plain sockets, step by step as a call would: name, connection, TLS, first HTTP/2 frame. The
 * last step is needed because with TLS 1.3 a server refuses a client's certificate only after the handshake.
 */
final class EndpointProbe {

    private static final String PROTOCOL = "h2";
    private static final byte[] PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int FRAME_HEADER = 9;
    private static final int FRAME_TYPE = 3;
    private static final int SETTINGS = 4;
    private static final int ATTEMPTS = 4;

    private final Endpoint endpoint;
    private final TransportSecurity security;
    private final int timeout;
    private final Duration dialTimeout;

    EndpointProbe(Endpoint endpoint, TransportSecurity security, Duration timeout, Duration dialTimeout) {
        this.endpoint = endpoint;
        this.security = security;
        this.timeout = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE); // 0 would mean forever
        this.dialTimeout = dialTimeout;
    }

    EndpointProblem probe() {
        Optional<Path> file = endpoint.socket();
        if (file.isPresent()) {
            return new SocketProbe(file.get(), dialTimeout).probe();
        }
        Optional<Failure> closed = security.tunnel(endpoint).flatMap(Tunnels.Tunnel::problem);
        if (closed.isPresent()) {
            return new EndpointProblem(
                    closed.get().what(),
                    closed.get().next().isEmpty()
                            ? Hint.diagnose("run recover to find out why")
                            : closed.get().next(),
                    EndpointProblem.Kind.FAULT);
        }
        InetSocketAddress address = address();
        if (address.isUnresolved()) {
            return new EndpointProblem(
                    "the host name " + endpoint.host() + " cannot be resolved (no such host)",
                    "check the spelling, this machine's DNS and /etc/hosts");
        }
        try (Socket socket = connect()) {
            return security.secure(endpoint) ? probeSecure(socket, ATTEMPTS) : probePlain(socket);
        } catch (SocketTimeoutException e) {
            return unreachable("the connection attempt timed out after " + seconds(dialTimeout));
        } catch (ConnectException e) {
            return refused(e);
        } catch (IOException e) {
            return unreachable("the host cannot be reached: " + e.getMessage());
        }
    }

    PortState portState() {
        Optional<Path> file = endpoint.socket();
        if (file.isPresent()) {
            return PortState.openIf(new SocketProbe(file.get(), dialTimeout).listens());
        }
        return security.tunnel(endpoint)
                .map(Tunnels.Tunnel::state)
                .orElseGet(() -> PortState.of(endpoint.host(), endpoint.port(), Duration.ofMillis(timeout)));
    }

    /**
     * The problem reported if the probe itself took too long. More likely this machine is overloaded than the other
     * one.
     */
    static EndpointProblem silent(Duration dialTimeout) {
        return new EndpointProblem(
                "no response within " + seconds(dialTimeout),
                "etcd may be paused or its host overloaded; check systemctl status etcd on that host, or"
                        + " increase --dial-timeout",
                EndpointProblem.Kind.MAY_PASS);
    }

    private EndpointProblem refused(ConnectException cause) {
        if (PortState.after(cause) != PortState.CLOSED) {
            return unreachable("the host cannot be reached: " + cause.getMessage());
        }
        return new EndpointProblem(
                PortState.refusal().what(), PortState.refusal().next(), EndpointProblem.Kind.FAULT);
    }

    private static EndpointProblem unreachable(String cause) {
        return new EndpointProblem(
                cause,
                "check that the host is up, the address is correct, and no route or firewall blocks the"
                        + " connection",
                EndpointProblem.Kind.UNREACHABLE);
    }

    private EndpointProblem probeSecure(Socket socket, int attempts) throws IOException {
        try (SSLSocket tls = secure(socket, security.context())) {
            tls.startHandshake();
            return greeted(tls);
        } catch (SocketTimeoutException e) {
            // Members whose certificates have expired have no quorum, and then do not answer a handshake at all.
            return new TlsFailures(endpoint, security)
                    .ownFault()
                    .map(EndpointProblem::inTls)
                    .orElseGet(EndpointProbe::frozen);
        } catch (SSLException e) {
            return (speaksPlain() ? plainText() : new TlsFailures(endpoint, security).explain(e, peek())).inTls();
        } catch (IOException e) {
            return speaksPlain() ? plainText() : cutOff(e, attempts);
        }
    }

    /**
     * Probes again after the connection broke. A server that refuses the client's certificate sends an alert and closes
     * the connection, but the alert is lost if the client is still writing.
     */
    private EndpointProblem cutOff(IOException cause, int attempts) throws IOException {
        if (attempts == 1) {
            return new TlsFailures(endpoint, security).ownFault().orElseGet(() -> closed(cause));
        }
        try (Socket socket = connect()) {
            return probeSecure(socket, attempts - 1);
        }
    }

    /**
     * Handles a connection whose handshake succeeded. etcd checks its revocation list only then, and closes the
     * connection without an alert.
     */
    private EndpointProblem greeted(SSLSocket tls) throws IOException {
        boolean agreed = PROTOCOL.equals(tls.getApplicationProtocol());
        try {
            if (greet(tls)) {
                return slow();
            }
        } catch (SocketTimeoutException | SSLException e) {
            throw e;
        } catch (IOException e) {
            if (!agreed) {
                throw e;
            }
        }
        return agreed ? new TlsFailures(endpoint, security).ownFault().orElseGet(this::turnedAway) : notEtcd();
    }

    /** Without a client certificate nothing can be revoked: the alert that asks for one was lost. */
    private EndpointProblem turnedAway() {
        if (security.ownFaults().isEmpty()) {
            return TlsFailures.noClientCertificate("the server closed the connection right after the TLS handshake");
        }
        return new EndpointProblem(
                "the server closed the connection right after the TLS handshake",
                "check whether the client certificate is revoked (client-crl-file); search the etcd log on"
                        + " that host for \"rejected connection\"");
    }

    private EndpointProblem probePlain(Socket socket) {
        try {
            if (greet(socket)) {
                return slow();
            }
        } catch (SocketTimeoutException e) {
            return frozen();
        } catch (IOException e) {
            return speaksTls() ? tlsNeeded() : closed(e);
        }
        return speaksTls() ? tlsNeeded() : notEtcd();
    }

    private static EndpointProblem frozen() {
        return new EndpointProblem(
                "the server accepts connections but does not respond",
                Hint.fix(
                                "etcd may be paused, overloaded, or still waiting for quorum after a start; increase --dial-timeout")
                        .plus(", or ", Hint.diagnose("run recover to find the cause")),
                EndpointProblem.Kind.UNANSWERED);
    }

    private EndpointProblem slow() {
        return new EndpointProblem(
                "the connection was not ready within " + seconds(dialTimeout) + ", but the server responds now",
                Hint.repeat("try again").plus(", or ", "increase --dial-timeout"),
                EndpointProblem.Kind.MAY_PASS);
    }

    private static EndpointProblem closed(IOException cause) {
        return new EndpointProblem(
                "the server closed the connection: " + cause.getMessage(),
                "check the etcd log on that host, and any proxy or firewall in between");
    }

    private static EndpointProblem notEtcd() {
        return new EndpointProblem(
                "this is not an etcd client port: the server does not support HTTP/2",
                "check the port: etcd usually uses 2379 for clients and 2380 for peers");
    }

    private EndpointProblem plainText() {
        return new EndpointProblem(
                "the server does not use TLS", "use http://" + endpoint.authority() + " to connect without TLS");
    }

    private EndpointProblem tlsNeeded() {
        return new EndpointProblem(
                "the server requires TLS",
                "use https://" + endpoint.authority()
                        + " with --cacert; add --cert and --key if the server requires a client certificate");
    }

    private boolean speaksPlain() {
        try (Socket socket = connect()) {
            return greet(socket);
        } catch (IOException e) {
            return false;
        }
    }

    private boolean speaksTls() {
        return !peek().isEmpty();
    }

    /** The certificates the server presents, valid or not, its own first. */
    List<X509Certificate> peek() {
        TrustEveryone trust = new TrustEveryone();
        try (Socket socket = connect();
                SSLSocket tls = secure(socket, security.blindContext(trust))) {
            tls.startHandshake();
            return trust.seen();
        } catch (IOException e) {
            return trust.seen();
        }
    }

    private InetSocketAddress address() {
        return security.tunnel(endpoint)
                .map(Tunnels.Tunnel::entrance)
                .orElseGet(() -> new InetSocketAddress(endpoint.host(), endpoint.port()));
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(timeout);
        socket.connect(address(), timeout);
        return socket;
    }

    private SSLSocket secure(Socket socket, SSLContext context) throws IOException {
        SSLSocket tls =
                (SSLSocket) context.getSocketFactory().createSocket(socket, endpoint.host(), endpoint.port(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {PROTOCOL});
        tls.setSSLParameters(parameters);
        return tls;
    }

    /** Sends the HTTP/2 preface and returns whether the other side answers in HTTP/2. */
    private static boolean greet(Socket socket) throws IOException {
        socket.getOutputStream().write(PREFACE);
        socket.getOutputStream().flush();
        return readsSettingsFrame(socket);
    }

    static boolean readsSettingsFrame(Socket socket) throws IOException {
        byte[] answer = socket.getInputStream().readNBytes(FRAME_HEADER);
        return answer.length == FRAME_HEADER && answer[FRAME_TYPE] == SETTINGS;
    }

    static String seconds(Duration duration) {
        return duration.toMillis() % 1000 == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }
}
