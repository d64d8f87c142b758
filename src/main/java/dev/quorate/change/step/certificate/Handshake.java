package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Starts a TLS handshake with a server to see its certificate. No data is sent, and the certificate is not verified. The
 * connection is closed as soon as the certificate has arrived, so that the server's log does not show a refused client.
 */
public final class Handshake {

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

    private static SSLContext context(Seen seen) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {seen}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** Keeps the certificates that the server sends. Accepts all of them, as the connection is closed after the handshake. */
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
