package dev.quorate.cluster.start;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.PortSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the certificates on a member's host with its peer URL and with those on the hosts of its peers. It reads no key. */
public record CertificatesInUse(NodeLayout layout) {

    /** The certificates and keys that etcd opens at its start. Those in the image of a container are not included. */
    public static List<Path> files(Node node) throws InterruptedException {
        return node.runtime()
                .isolation()
                .filesOnHost(
                        node,
                        Stream.of(PortSettings.CLIENTS, PortSettings.PEERS)
                                .flatMap(port -> Stream.of(port.certificate(), port.key(), port.authority()))
                                .flatMap(setting -> node.settings().path(setting).stream())
                                .distinct()
                                .toList());
    }

    /** Why it and its peers refuse each other. A peer without a CA file verifies nothing. */
    public List<HostFact> obstacles(List<NodeLayout> members) throws InterruptedException {
        Optional<Path> file = layout.node().settings().path(PortSettings.PEERS.certificate());
        Optional<CertificateChain> own = chain(PortSettings.PEERS.certificate());
        if (file.isEmpty() || own.isEmpty()) {
            return List.of();
        }
        List<CertificatesInUse> peers = members.stream()
                .filter(peer -> !peer.member().equals(layout.member()))
                .map(CertificatesInUse::new)
                .toList();
        List<String> refusing = new ArrayList<>();
        for (CertificatesInUse peer : peers) {
            Optional<CertificateChain> trusted = peer.chain(PortSettings.PEERS.authority());
            if (trusted.isPresent()
                    && own.get().anchor(trusted.get().certificates()).isPresent()) {
                return Stream.of(unfit(file.get(), own.get().leaf()), distrusted(peers), notAllowedBy(members))
                        .flatMap(Optional::stream)
                        .toList();
            }
            trusted.ifPresent(_ -> refusing.add(peer.layout.name()));
        }
        return refusing.isEmpty()
                ? List.of()
                : List.of(HostFact.of("peers-distrust", file.get(), String.join(", ", refusing)));
    }

    /** The name that another of {@code members} requires, and that its peer certificate lacks. */
    public Optional<HostFact> notAllowedBy(List<NodeLayout> members) throws InterruptedException {
        for (NodeLayout peer : members) {
            AllowedPeers rule = AllowedPeers.of(peer.node().settings());
            if (rule.restricts()
                    && !peer.name().equals(layout.name())
                    && chain(Setting.PEER_CERT_FILE)
                            .filter(own -> !rule.admits(own.leaf()))
                            .isPresent()) {
                return layout.node()
                        .settings()
                        .path(Setting.PEER_CERT_FILE)
                        .map(file -> HostFact.of("peer-not-allowed", file, rule.text()));
            }
        }
        return Optional.empty();
    }

    /** Why clients that use its advertised URLs refuse it. Others may know it by a name that the certificate has. */
    public Optional<HostFact> forClients() throws InterruptedException {
        List<String> hosts = layout.node().settings().list(Setting.ADVERTISE_CLIENT_URLS).stream()
                .flatMap(url -> new Endpoint(url).uri().stream())
                .filter(url -> "https".equals(url.getScheme()) && url.getHost() != null)
                .map(URI::getHost)
                .toList();
        Optional<CertificateChain> own = hosts.isEmpty() ? Optional.empty() : chain(PortSettings.CLIENTS.certificate());
        if (own.isEmpty() || hosts.stream().anyMatch(host -> own.get().leaf().covers(host))) {
            return Optional.empty();
        }
        Path file = layout.node()
                .settings()
                .path(PortSettings.CLIENTS.certificate())
                .orElseThrow();
        return Optional.of(HostFact.of("server-name", file, hosts.getFirst()));
    }

    /** etcd shows the same certificate as a server and as a client of its peers, unless it has a second one for that. */
    private Optional<HostFact> unfit(Path file, Certificate certificate) {
        String host = new Endpoint(new MemberUrls(layout.spec()).advertisePeers(layout.member()))
                .uri()
                .map(URI::getHost)
                .orElse(null);
        if (host != null && !certificate.covers(host)) {
            return Optional.of(HostFact.of("peer-name", file, host));
        }
        boolean second = Setting.ofFlag("peer-client-cert-file")
                .flatMap(layout.node().settings()::path)
                .isPresent();
        if (certificate.usages().serves() && (second || certificate.usages().authenticatesClients())) {
            return Optional.empty();
        }
        String usage = certificate.usages().serves() ? "clientAuth" : "serverAuth";
        return Optional.of(HostFact.of("peer-usage", file, usage));
    }

    /** Its own CA file is at fault if it accepts none of the peers. */
    private Optional<HostFact> distrusted(List<CertificatesInUse> peers) throws InterruptedException {
        Optional<CertificateChain> trusted = chain(PortSettings.PEERS.authority());
        List<String> refused = new ArrayList<>();
        for (CertificatesInUse peer : trusted.isPresent() ? peers : List.<CertificatesInUse>of()) {
            Optional<CertificateChain> shown = peer.chain(PortSettings.PEERS.certificate());
            if (shown.isPresent()
                    && shown.get().anchor(trusted.get().certificates()).isPresent()) {
                return Optional.empty();
            }
            shown.ifPresent(_ -> refused.add(peer.layout.name()));
        }
        return refused.isEmpty()
                ? Optional.empty()
                : layout.node()
                        .settings()
                        .path(PortSettings.PEERS.authority())
                        .map(file -> HostFact.of("distrusts-peers", file, String.join(", ", refused)));
    }

    /** The certificates in the file that {@code setting} names. Empty if they cannot be read, which {@link StartRequirements} reports. */
    public Optional<CertificateChain> chain(Setting setting) throws InterruptedException {
        Optional<Path> file = layout.node().settings().path(setting);
        try {
            return file.isEmpty() || !files(layout.node()).contains(file.get())
                    ? Optional.empty()
                    : new UnitCredentials(layout.host()).chain(file.get());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
