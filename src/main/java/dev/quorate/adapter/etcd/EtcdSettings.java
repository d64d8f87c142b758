package dev.quorate.adapter.etcd;

import dev.quorate.base.environment.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything needed to connect to a cluster.
 *
 * @param credentials the user, if the cluster has authentication enabled and the client certificate does not name one
 * @param readOnly whether calls that could change something are refused before anything is sent
 * @param route tells the {@link Tunnels} how to reach endpoints that are inside Kubernetes
 * @param cluster the name of the cluster whose hosts may carry the connections
 */
public record EtcdSettings(
        List<Endpoint> endpoints,
        Tls tls,
        Optional<Identity> credentials,
        Timeouts timeouts,
        KeepAlive keepAlive,
        Limits limits,
        boolean readOnly,
        Optional<String> route,
        Optional<String> cluster) {

    public EtcdSettings {
        endpoints = List.copyOf(endpoints);
    }

    public EtcdSettings(
            List<Endpoint> endpoints, Tls tls, Optional<Identity> credentials, Timeouts timeouts, KeepAlive keepAlive) {
        this(endpoints, tls, credentials, timeouts, keepAlive, Limits.NONE, false, Optional.empty(), Optional.empty());
    }

    /**
     * Whether connecting to {@code endpoint} in plain text is an unsafe downgrade: other endpoints use TLS, and either
     * credentials would be sent or the operator did not give this endpoint.
     */
    public boolean stepsDownAt(Endpoint endpoint) {
        return !tls.covers(endpoint) && overTls() && (credentials.isPresent() || !endpoints.contains(endpoint));
    }

    /** Whether any of the endpoints uses TLS. */
    public boolean overTls() {
        return endpoints.stream().anyMatch(tls::covers);
    }

    public EtcdSettings withEndpoints(List<Endpoint> others) {
        return new EtcdSettings(others, tls, credentials, timeouts, keepAlive, limits, readOnly, route, cluster);
    }

    public EtcdSettings withTls(Tls other) {
        return new EtcdSettings(endpoints, other, credentials, timeouts, keepAlive, limits, readOnly, route, cluster);
    }

    public EtcdSettings withCredentials(Credentials known) {
        return new EtcdSettings(
                endpoints, tls, Optional.of(known), timeouts, keepAlive, limits, readOnly, route, cluster);
    }

    public EtcdSettings withRoute(Optional<String> other) {
        return new EtcdSettings(endpoints, tls, credentials, timeouts, keepAlive, limits, readOnly, other, cluster);
    }

    public EtcdSettings withCluster(Optional<String> name) {
        return new EtcdSettings(endpoints, tls, credentials, timeouts, keepAlive, limits, readOnly, route, name);
    }

    public EtcdSettings withTimeouts(Timeouts others) {
        return new EtcdSettings(endpoints, tls, credentials, others, keepAlive, limits, readOnly, route, cluster);
    }

    /**
     * @param caCertificate PEM bundle of authorities to trust instead of the system's
     * @param certificate PEM file with the client's certificate chain
     * @param key PEM file with the client's key: PKCS#1, PKCS#8 or SEC1
     * @param asked whether to use TLS even if no file is given
     */
    public record Tls(
            Optional<Path> caCertificate,
            Optional<Path> certificate,
            Optional<Path> key,
            boolean skipVerify,
            boolean asked) {
        public static final Tls NONE = new Tls(Optional.empty(), Optional.empty(), Optional.empty(), false);

        public Tls(Optional<Path> caCertificate, Optional<Path> certificate, Optional<Path> key, boolean skipVerify) {
            this(caCertificate, certificate, key, skipVerify, false);
        }

        /** The contents of the files; empty if one cannot be read, which a client reports. */
        public Optional<List<Bytes>> contents() {
            List<Bytes> contents = new ArrayList<>();
            try {
                for (Path file : Stream.of(caCertificate, certificate, key)
                        .flatMap(Optional::stream)
                        .toList()) {
                    if (!Files.isRegularFile(file)) {
                        return Optional.empty(); // a pipe can be read only once
                    }
                    contents.add(Bytes.wrap(SmallFile.read(file)));
                }
            } catch (IOException _) {
                return Optional.empty();
            }
            return Optional.of(contents);
        }

        /** Whether a file is given or TLS is requested, so that endpoints without a scheme use TLS. */
        public boolean configured() {
            return asked || caCertificate.isPresent() || certificate.isPresent() || key.isPresent();
        }

        /**
         * Whether {@code endpoint} uses TLS, according to its scheme. An endpoint without a scheme or a {@code unix:}
         * socket uses TLS if it is configured, as in etcd's own client.
         */
        public boolean covers(Endpoint endpoint) {
            return endpoint.secure() || configured() && !endpoint.scheme().equals(Optional.of("http"));
        }
    }

    /** How the client authenticates. {@code toString} never shows secrets. */
    public sealed interface Identity {}

    /** A token that etcd or another authority issued for a user. It cannot be renewed if etcd refuses it. */
    public record Token(String text) implements Identity {
        @Override
        public String toString() {
            return "Token";
        }
    }

    public record Credentials(String user, String password) implements Identity {
        @Override
        public String toString() {
            return "Credentials[user=" + user + "]";
        }
    }

    /** @param dial for connecting to an endpoint; @param command for the answer to one call */
    public record Timeouts(Duration dial, Duration command) {
        public static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(5));
    }

    /** @param time without traffic before a ping is sent; @param timeout for its answer */
    public record KeepAlive(Duration time, Duration timeout) {
        public static final KeepAlive DEFAULT = new KeepAlive(Duration.ofSeconds(2), Duration.ofSeconds(6));
    }

    /** @param requestBytes maximum size of a request; @param answerBytes maximum size of an answer; 0 for no limit */
    public record Limits(int requestBytes, int answerBytes) {
        public static final Limits NONE = new Limits(0, 0);
    }
}
