package dev.quorate.diagnosis.reading;

import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whom the peer port of a member accepts, if it uses TLS.
 *
 * @param allowed according to the settings that were applied to it
 * @param sharedNames the names in its peer certificate that the cluster file gives to every member, so also to later ones
 */
public record PeerTrust(Accepts accepts, AllowedPeers allowed, List<String> sharedNames, Editing editing) {

    public enum Accepts {
        ANYONE,
        CLIENT_CA,
        OWN_CA,
        UNKNOWN
    }

    /** How the member can get a rule for its peers. */
    public enum Editing {
        OPTION,
        OPTION_AS_FLAG,
        BY_OWNER
    }

    public static Optional<PeerTrust> of(NodeLayout layout) throws InterruptedException {
        ClusterSpec spec = layout.spec();
        if (spec.tls().peers() == TlsMode.NONE) {
            return Optional.empty();
        }
        Optional<CertificateChain> own = new CertificatesInUse(layout).chain(Setting.PEER_CERT_FILE);
        List<String> shared = spec.certificates().names().loopback().stream()
                .filter(name -> own.isPresent() && own.get().leaf().covers(name))
                .sorted(Comparator.comparing(HostRules::isAddress))
                .toList();
        return Optional.of(
                new PeerTrust(accepts(layout), AllowedPeers.of(layout.node().settings()), shared, editing(spec)));
    }

    private static Accepts accepts(NodeLayout layout) throws InterruptedException {
        if (layout.spec().tls().peers() != TlsMode.MUTUAL) {
            return Accepts.ANYONE;
        }
        NodeSettings settings = layout.node().settings();
        if (settings.get(Setting.TRUSTED_CA_FILE).isEmpty()) {
            return Accepts.OWN_CA;
        }
        if (settings.get(Setting.TRUSTED_CA_FILE).equals(settings.get(Setting.PEER_TRUSTED_CA_FILE))) {
            return Accepts.CLIENT_CA;
        }
        var files = new CertificatesInUse(layout);
        Optional<CertificateChain> clients = files.chain(Setting.TRUSTED_CA_FILE);
        Optional<CertificateChain> peers = files.chain(Setting.PEER_TRUSTED_CA_FILE);
        if (clients.isEmpty() || peers.isEmpty()) {
            return Accepts.UNKNOWN;
        }
        boolean shared = clients.get().certificates().stream()
                .anyMatch(authority -> peers.get().certificates().stream()
                        .anyMatch(trusted -> authority.equals(trusted) || authority.isSignedBy(trusted)));
        return shared ? Accepts.CLIENT_CA : Accepts.OWN_CA;
    }

    private static Editing editing(ClusterSpec spec) {
        if (!MemberOwner.of(spec).allows(OwnerTask.CONFIGURE)) {
            return Editing.BY_OWNER;
        }
        return AllowedPeers.isConfigurable(spec) ? Editing.OPTION : Editing.OPTION_AS_FLAG;
    }
}
