package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.x509.P256Verification;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of connections: whether to use TLS, which client certificate to present and which authorities to
 * trust. Files are read when first needed.
 */
final class TransportSecurity {

    /** Files in which operating systems keep the authorities they trust. Go looks for the same ones. */
    private static final List<Path> SYSTEM_BUNDLES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/cert.pem"));

    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private static final AtomicBoolean SIGNATURES_BEGUN = new AtomicBoolean();

    private final EtcdSettings.Tls tls;
    private final Tunnels tunnels;
    private final Map<Optional<String>, SslContext> defaultContexts = new HashMap<>();
    private final Map<Optional<String>, SslContext> jdkContexts = new HashMap<>();
    private final Set<Endpoint> withoutBoringSsl = new HashSet<>();
    private @Nullable SSLContext context;
    private Optional<PresentingKeyManager> presenting = Optional.empty();
    private boolean presentingRead;

    TransportSecurity(EtcdSettings.Tls tls, Tunnels tunnels) {
        this.tls = tls;
        this.tunnels = tunnels;
    }

    TunnelFallback fallback() {
        return tunnels.fallback();
    }

    /** The tunnel that carries the connections to {@code endpoint}; empty if there is none. */
    Optional<Tunnels.Tunnel> tunnel(Endpoint endpoint) {
        return tunnels.to(endpoint);
    }

    boolean secure(Endpoint endpoint) {
        return tls.covers(endpoint);
    }

    /**
     * The TLS of a channel to {@code endpoint}; empty for plain text.
     *
     * @param host the server's real name, if the channel uses a different one
     */
    synchronized Optional<SslContext> forChannel(Endpoint endpoint, Optional<String> host) {
        if (!secure(endpoint)) {
            return Optional.empty();
        }
        return Optional.of(
                withoutBoringSsl.contains(endpoint) || endpoint.socket().isPresent()
                        ? jdkContexts.computeIfAbsent(host, this::jdk)
                        : defaultContexts.computeIfAbsent(host, this::usual));
    }

    /** Lets new channels to {@code endpoint} use the JDK's TLS. BoringSSL refuses servers with an Ed25519 or a P-521 key. */
    synchronized void avoidBoringSsl(Endpoint endpoint) {
        withoutBoringSsl.add(endpoint);
    }

    /** BoringSSL, if it is available for this platform and supports the type of the client's key. */
    private SslContext usual(Optional<String> host) {
        TrustManager trust = trust(host);
        boolean knowsKey = presenting()
                .map(own -> List.of("EC", "RSA").contains(own.key().getAlgorithm()))
                .orElse(true);
        NettyStart.await();
        return knowsKey && OpenSsl.isAvailable() ? boringSsl(trust) : jdk(host);
    }

    private SslContext jdk(Optional<String> host) {
        NettyStart.await();
        return new JdkSslContext(
                context(host),
                true,
                Http2SecurityUtil.CIPHERS,
                SupportedCipherSuiteFilter.INSTANCE,
                HTTP_2,
                ClientAuth.NONE,
                null,
                false);
    }

    private SslContext boringSsl(TrustManager trust) {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(HTTP_2);
        presenting().ifPresent(builder::keyManager);
        builder.trustManager(trust);
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalStateException("BoringSSL does not take what the JDK's TLS does", e);
        }
    }

    /** For sockets; verifies servers unless that is turned off. */
    synchronized SSLContext context() {
        if (context == null) {
            context = build(trust(Optional.empty()));
        }
        return context;
    }

    /** @param host the server's real name, if the connection is made to a different one */
    SSLContext context(Optional<String> host) {
        return host.isEmpty() ? context() : build(trust(host));
    }

    /** The name that the server's certificate must have, if {@code endpoint} is reached at a tunnel's address. */
    Optional<String> behindTunnel(Endpoint endpoint) {
        return secure(endpoint) ? tunnel(endpoint).map(tunnel -> tunnel.serverName(endpoint)) : Optional.empty();
    }

    /** For inspecting a server that would fail verification: {@code trust} keeps its certificates. */
    SSLContext blindContext(TrustEveryone trust) {
        return build(trust);
    }

    boolean verifies() {
        return !tls.skipVerify();
    }

    /** The checks of the client's own certificate, if one is given. */
    Optional<ClientCertificateFaults> ownFaults() {
        return presenting()
                .flatMap(own -> tls.certificate()
                        .flatMap(file -> tls.key()
                                .map(key ->
                                        new ClientCertificateFaults(file, own.chain(), key, own.key(), own.asked()))));
    }

    /** The checks of the certificates a server presents. */
    ServerCertificateFaults faultsOf(List<X509Certificate> shown, String host) {
        Optional<Path> bundle = bundle();
        return new ServerCertificateFaults(
                shown,
                bundle.map(this::pem).map(PemFile::certificates).orElse(List.of()),
                tls.caCertificate().map(Path::toString).orElse("the system trust store"),
                host);
    }

    private SSLContext build(TrustManager trust) {
        try {
            SSLContext built = SSLContext.getInstance("TLS");
            KeyManager[] presented =
                    presenting().map(own -> new KeyManager[] {own}).orElse(null);
            built.init(presented, new TrustManager[] {trust}, null);
            return built;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    private synchronized Optional<PresentingKeyManager> presenting() {
        if (!presentingRead) {
            presenting = read();
            presentingRead = true;
        }
        return presenting;
    }

    private Optional<PresentingKeyManager> read() {
        if (tls.certificate().isPresent() != tls.key().isPresent()) {
            String given = tls.certificate().isPresent()
                    ? "a client certificate was specified without its key"
                    : "a client key was specified without its certificate";
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, given, "specify both --cert and --key, or neither");
        }
        return tls.certificate()
                .flatMap(file ->
                        tls.key().map(key -> new PresentingKeyManager(pem(file).chain(), ClientKeys.read(pem(key)))));
    }

    private PemFile pem(Path file) {
        String text = tunnels.files().get(file);
        return text == null ? PemFile.at(file) : new PemFile(file, text);
    }

    private Optional<Path> bundle() {
        return tls.caCertificate()
                .or(() -> SYSTEM_BUNDLES.stream().filter(Files::isReadable).findFirst());
    }

    private TrustManager trust(Optional<String> host) {
        if (tls.skipVerify()) {
            return new TrustEveryone();
        }
        Optional<Path> bundle = bundle();
        List<X509Certificate> authorities =
                bundle.map(this::pem).map(PemFile::certificates).orElse(List.of());
        // Installed while the connection is being made. A handshake that comes first is verified by the JDK.
        if (!SIGNATURES_BEGUN.getAndSet(true)) {
            Daemons.start("load signatures", P256Verification::install);
        }
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(bundle.isEmpty() ? null : store(authorities));
            return new ServerTrust((X509TrustManager) factory.getTrustManagers()[0], authorities, host);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot trust " + bundle, e);
        }
    }

    private static KeyStore store(List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int number = 0;
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("ca" + number++, authority);
        }
        return store;
    }
}
