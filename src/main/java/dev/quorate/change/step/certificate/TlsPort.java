package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A port of a member that has a certificate from a CA.
 *
 * @param name {@code client} or {@code peer}
 * @param files where the certificate and its key are on the host
 */
public record TlsPort(String name, Endpoint endpoint, Pair files) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    public static List<TlsPort> of(NodeLayout layout) {
        ClusterCertificates certificates = new ClusterCertificates(layout.spec());
        Ports ports = layout.spec().configuration().ports();
        List<TlsPort> secured = new ArrayList<>();
        if (layout.spec().tls().clients().needsCertificate()) {
            secured.add(new TlsPort("client", endpoint(layout, ports.client()), certificates.server(layout.member())));
        }
        if (layout.spec().tls().peers().needsCertificate()) {
            secured.add(new TlsPort("peer", endpoint(layout, ports.peer()), certificates.peer(layout.member())));
        }
        return secured;
    }

    private static Endpoint endpoint(NodeLayout layout, int port) {
        String address = layout.member().address();
        return new Endpoint("https://%s:%d".formatted(address.contains(":") ? "[" + address + "]" : address, port));
    }

    /** @throws OperatorException if the port cannot be reached from this machine, or presents no certificate */
    public Certificate presented() {
        return Handshake.chain(endpoint, TIMEOUT).leaf();
    }
}
