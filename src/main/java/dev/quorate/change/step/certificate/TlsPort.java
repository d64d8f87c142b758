package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port of a member that has a certificate from a CA.
 *
 * @param name {@code client} or {@code peer}
 * @param files where the certificate and its key are on the host
 */
public record TlsPort(String cluster, String name, Endpoint endpoint, Pair files) {

    private static final String PEER = "peer";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    public static List<TlsPort> of(NodeLayout layout) {
        ClusterCertificates certificates = new ClusterCertificates(layout.spec());
        Ports ports = layout.spec().configuration().ports();
        List<TlsPort> secured = new ArrayList<>();
        if (layout.spec().tls().clients().needsCertificate()) {
            secured.add(new TlsPort(
                    layout.spec().name(),
                    "client",
                    endpoint(layout, ports.client()),
                    certificates.server(layout.member())));
        }
        if (layout.spec().tls().peers().needsCertificate()) {
            secured.add(new TlsPort(
                    layout.spec().name(), PEER, endpoint(layout, ports.peer()), certificates.peer(layout.member())));
        }
        return secured;
    }

    private static Endpoint endpoint(NodeLayout layout, int port) {
        String address = layout.member().address();
        return new Endpoint("https://%s:%d".formatted(address.contains(":") ? "[" + address + "]" : address, port));
    }

    /** @throws OperatorException if the port cannot be reached from this machine, or presents no certificate */
    public Certificate presented(EtcdClientFactory clients) {
        try (EtcdClient client = connect(clients)) {
            return Handshake.chain(endpoint, TIMEOUT, client.fallback()).leaf();
        }
    }

    public boolean isForPeers() {
        return name.equals(PEER);
    }

    /** The addresses that lead to it: through its own host, if it has one, and directly. */
    public List<InetSocketAddress> routes(EtcdClientFactory clients) {
        try (EtcdClient client = connect(clients)) {
            return Stream.concat(
                            client.fallback().entranceFromHost(endpoint).stream(),
                            Stream.of(new InetSocketAddress(endpoint.host(), endpoint.port())))
                    .toList();
        }
    }

    private EtcdClient connect(EtcdClientFactory clients) {
        var settings = new EtcdSettings(
                List.of(endpoint),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        return clients.connect(settings.withCluster(Optional.of(cluster)));
    }
}
