package dev.quorate.cluster.node;

import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.PortSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the certificates on a member's host with its peer URL and with the CA on the hosts of its peers. It reads no key. */
public record CertificatesInUse(NodeLayout layout) {

    /** The certificates and keys that etcd opens at its start. Empty if it has files apart from those of its host. */
    public List<Path> files() {
        if (layout.node().runtime().isIsolated()) {
            return List.of();
        }
        return Stream.of(PortSettings.CLIENTS, PortSettings.PEERS)
                .flatMap(port -> Stream.of(port.certificate(), port.key(), port.authority()))
                .flatMap(setting -> layout.node().settings().path(setting).stream())
                .distinct()
                .toList();
    }

    /** Why its peers refuse it. A peer without a CA file verifies nothing. */
    public List<StartObstacle> obstacles(List<NodeLayout> peers) throws InterruptedException {
        Optional<Path> file =
                layout.node().settings().path(PortSettings.PEERS.certificate()).filter(files()::contains);
        Optional<CertificateChain> own = read(layout, PortSettings.PEERS.certificate());
        if (file.isEmpty() || own.isEmpty()) {
            return List.of();
        }
        List<String> refusing = new ArrayList<>();
        boolean accepted = false;
        for (NodeLayout peer : peers) {
            Optional<CertificateChain> trusted = peer.member().equals(layout.member())
                    ? Optional.empty()
                    : read(peer, PortSettings.PEERS.authority());
            if (trusted.isPresent()
                    && own.get().anchor(trusted.get().certificates()).isEmpty()) {
                refusing.add(peer.member().name());
            } else {
                accepted |= trusted.isPresent();
            }
        }
        if (!accepted && !refusing.isEmpty()) {
            return List.of(obstacle(
                    "%s is not signed by a CA that %s trust"
                            .formatted(file.get(), "the other members (" + String.join(", ", refusing) + ")"),
                    file.get(),
                    "from the CA of the other members"));
        }
        String host = URI.create(new MemberUrls(layout.spec()).advertisePeers(layout.member()))
                .getHost();
        boolean covered =
                host == null || own.get().leaf().names().stream().anyMatch(name -> HostRules.covers(name, host));
        return !accepted || covered
                ? List.of()
                : List.of(obstacle(
                        "%s is not valid for %s, the host in its peer URL".formatted(file.get(), host),
                        file.get(),
                        "for " + host));
    }

    private static StartObstacle obstacle(String what, Path file, String wanted) {
        return new StartObstacle(
                StartObstacle.Kind.CERTIFICATE,
                what,
                "replace %s and its key with a certificate %s".formatted(file, wanted));
    }

    private static Optional<CertificateChain> read(NodeLayout member, Setting setting) throws InterruptedException {
        Optional<Path> file = member.node().settings().path(setting);
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : member.host().files().present(file.get()).flatMap(found -> PemFiles.chain(found.content()));
        } catch (OperatorException _) {
            return Optional.empty(); // a file that cannot be read proves nothing
        }
    }
}
