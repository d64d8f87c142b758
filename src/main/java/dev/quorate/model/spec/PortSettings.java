package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;

/** The options of etcd that secure one port. */
public record PortSettings(Setting certificate, Setting key, Setting authority, Setting verifies, Setting auto) {

    public static final PortSettings CLIENTS = new PortSettings(
            Setting.CERT_FILE, Setting.KEY_FILE, Setting.TRUSTED_CA_FILE, Setting.CLIENT_CERT_AUTH, Setting.AUTO_TLS);
    public static final PortSettings PEERS = new PortSettings(
            Setting.PEER_CERT_FILE,
            Setting.PEER_KEY_FILE,
            Setting.PEER_TRUSTED_CA_FILE,
            Setting.PEER_CLIENT_CERT_AUTH,
            Setting.PEER_AUTO_TLS);

    NodeSettings applyTo(NodeSettings settings, TlsMode mode, ClusterCertificates.Pair own, Path trusted) {
        NodeSettings served = settings.with(certificate, own.certificate()).with(key, own.key());
        return switch (mode) {
            case MUTUAL -> served.with(verifies, true).with(authority, trusted);
            case SERVER_ONLY -> served;
            case AUTO -> settings.with(auto, true);
            case NONE -> settings;
        };
    }
}
