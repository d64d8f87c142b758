package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS handshakes that show what a port does. The server's certificate is not verified, and nothing secret is sent. To see that
 * certificate, the connection is closed as soon as it has arrived, so that the server's log does not show a refused client.
 */
public final class Handshake {

    private static final String PEER_REQUEST = "GET /version HTTP/1.1\r\nHost: etcd\r\nConnection: close\r\n\r\n";
    private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

    private Handshake() {}

    /** The certificates that the server at {@code endpoint} sends. */
    public static CertificateChain chain(Endpoint endpoint, Duration timeout) {
        return chain(endpoint, timeout, TunnelFallback.NONE);
    }

    /** The same, on the route of a client. */
    public static CertificateChain chain(Endpoint endpoint, Duration timeout, TunnelFallback route) {
        InetSocketAddress address =
                route.entrance(endpoint).orElseGet(() -> new InetSocketAddress(endpoint.host(), endpoint.port()));
        Seen seen = new Seen();
        IOException failure = shake(endpoint, address, (int) timeout.toMillis(), seen);
        X509Certificate[] shown = seen.chain.get();
        if (shown == null) {
            String reason = failure == null ? "the server did not send one" : String.valueOf(failure.getMessage());
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "cannot get a certificate from " + endpoint.authority() + ": " + reason,
                    "check that the member is running and uses TLS on that port",
                    failure);
        }
        try {
            List<Certificate> chain = new ArrayList<>();
            for (X509Certificate each : shown) {
                chain.add(Certificate.parse(each.getEncoded()));
            }
            return new CertificateChain(chain);
        } catch (CertificateException e) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "the certificate from " + endpoint.authority() + " is damaged",
                    "check the files that the member's cert-file and peer-cert-file options point to",
                    e);
        }
    }

    /**
     * Whether {@code port} answers a request of {@code client}. A complete handshake shows nothing, because etcd reads its
     * revocation list only afterwards. The client port is asked as by gRPC, which some releases check separately.
     *
     * @param chain the certificates to send after the client's own
     * @throws SocketTimeoutException if it neither answers nor closes the connection
     */
    public static boolean isAnswered(Socket connected, TlsPort port, KeyedCertificate client, List<Certificate> chain)
            throws SocketTimeoutException {
        Endpoint endpoint = port.endpoint();
        SSLContext context = context(new Seen(), new Presenting(client, chain));
        try (SSLSocket socket = (SSLSocket)
                context.getSocketFactory().createSocket(connected, endpoint.host(), endpoint.port(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(port.isForPeers() ? new String[0] : new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.getOutputStream()
                    .write((port.isForPeers() ? PEER_REQUEST : HTTP2_PREFACE).getBytes(StandardCharsets.ISO_8859_1));
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException _) {
            return false;
        }
    }

    private static @Nullable IOException shake(
            Endpoint endpoint, InetSocketAddress address, int milliseconds, Seen seen) {
        try (Socket plain = seen.connection) {
            plain.connect(address, milliseconds);
            plain.setSoTimeout(milliseconds);
            try (SSLSocket socket = (SSLSocket)
                    context(seen).getSocketFactory().createSocket(plain, endpoint.host(), endpoint.port(), true)) {
                socket.startHandshake();
            }
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    private static SSLContext context(Seen seen, KeyManager... client) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(client, new TrustManager[] {seen}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** Presents one certificate, whichever CAs the server asks for. */
    private static final class Presenting extends X509ExtendedKeyManager {

        private final KeyedCertificate own;
        private final List<Certificate> chain;

        Presenting(KeyedCertificate own, List<Certificate> chain) {
            this.own = own;
            this.chain = chain;
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return "own";
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return Stream.concat(Stream.of(own.certificate()), chain.stream())
                    .map(Certificate::x509)
                    .toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return own.keyPair().getPrivate();
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {"own"};
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            throw new IllegalStateException("no server here");
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            throw new IllegalStateException("no server here");
        }
    }

    /** Accepts and keeps the certificates that the server sends, and then closes its own connection. */
    private static final class Seen extends X509ExtendedTrustManager {

        private final AtomicReference<X509Certificate @Nullable []> chain = new AtomicReference<>();

        private final Socket connection = new Socket();

        private void keep(X509Certificate[] shown) throws CertificateException {
            chain.set(shown);
            try {
                connection.close();
            } catch (IOException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            keep(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            keep(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            keep(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            throw new IllegalStateException("no server here");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
            throw new IllegalStateException("no server here");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
            throw new IllegalStateException("no server here");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
