package dev.quorate.adapter.etcd.grpc;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the servers that etcdctl trusts. Java verifies the chain to an authority. Names are compared by Go's rules,
 * because Java also accepts the common name and rejects names such as {@code my_etcd}. Certificates that are too weak
 * for Go are refused.
 */
final class ServerTrust extends X509ExtendedTrustManager {

    private final X509TrustManager chains;
    private final List<X509Certificate> authorities;
    private final Optional<String> host;

    /** @param host the server's name; empty for the host that the connection was made to */
    ServerTrust(X509TrustManager chains, List<X509Certificate> authorities, Optional<String> host) {
        this.chains = chains;
        this.authorities = authorities;
        this.host = host;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, type, host.orElseGet(engine::getPeerHost));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(
                chain,
                type,
                host.orElseGet(() -> ((SSLSocket) socket).getHandshakeSession().getPeerHost()));
    }

    private void check(X509Certificate[] chain, String type, String server) throws CertificateException {
        chains.checkServerTrusted(chain, type);
        Optional<EndpointProblem> finding =
                new ServerCertificateFaults(List.of(chain), authorities, "", unbracketed(server)).besidesTheChain();
        if (finding.isPresent()) {
            throw new CertificateException(finding.get().cause());
        }
    }

    private static String unbracketed(String server) {
        return server.startsWith("[") && server.endsWith("]") ? server.substring(1, server.length() - 1) : server;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the server's name is not known");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
