package dev.quorate.model.spec;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The names of which a member requires one in the certificate of a peer. Without any, it accepts every certificate of its CA, and
 * one that has no host name even from any address. etcd applies the rule to incoming and outgoing connections.
 */
public record AllowedPeers(List<String> commonNames, List<String> hostNames) {

    public static AllowedPeers of(NodeSettings settings) {
        return new AllowedPeers(
                settings.list(Setting.PEER_CERT_ALLOWED_CN), settings.list(Setting.PEER_CERT_ALLOWED_HOSTNAME));
    }

    /** The rule of each member whose peer port trusts the CA of the clients. */
    public static List<AllowedPeers> facingClients(ClusterSpec spec) {
        if (spec.tls().peers() != TlsMode.MUTUAL
                || spec.certificates().peerAuthority().isPresent()) {
            return List.of();
        }
        return spec.members().stream()
                .map(member -> of(new MemberSettings(spec).of(member, MemberSettings.State.NEW)))
                .toList();
    }

    /**
     * A loopback name that tells members from clients. The certificates of members have those names in every mode, and those of clients do not. So, unlike a list
     * of members or a second CA, it needs no new certificates, and nothing changes when the cluster grows or rotates its CA.
     */
    static Optional<String> nameOfMembers(ClusterSpec spec) {
        var certificates = new ClusterCertificates(spec);
        List<CertificateRequest> peers =
                spec.members().stream().map(certificates::peerRequest).toList();
        return spec.certificates().names().loopback().stream()
                .filter(name -> !name.contains("*"))
                .sorted(Comparator.comparing(HostRules::isAddress))
                .filter(name -> peers.stream().allMatch(new AllowedPeers(List.of(), List.of(name))::admits))
                .findFirst();
    }

    /** A new cluster, with flags if its etcd cannot read the rule from a file. */
    public static ClusterSpec configurable(ClusterSpec spec) {
        ConfigurationSpec configuration = spec.configuration();
        return isConfigurable(spec)
                ? spec
                : spec.withConfiguration(configuration.withForm(ConfigurationSpec.Form.FLAGS, configuration.file()));
    }

    /** Whether the etcd of {@code spec} reads the rule in the form that it is configured in. */
    public static boolean isConfigurable(ClusterSpec spec) {
        return NodeSettings.NONE
                .with(Setting.PEER_CERT_ALLOWED_HOSTNAME, "localhost")
                .fit(spec.etcd().version(), spec.configuration().form().rendered());
    }

    public boolean restricts() {
        return !commonNames.isEmpty() || !hostNames.isEmpty();
    }

    public boolean admits(Certificate certificate) {
        return admits(certificate.subject().commonName(), certificate.names());
    }

    public boolean admits(CertificateRequest request) {
        return admits(request.subject().commonName(), request.names());
    }

    public boolean admits(Optional<String> commonName, List<AlternativeName> names) {
        return !restricts()
                || commonName.filter(commonNames::contains).isPresent()
                || hostNames.stream().anyMatch(host -> names.stream().anyMatch(name -> HostRules.covers(name, host)));
    }

    /** The required name with its option, for messages. */
    public String text() {
        return hostNames.isEmpty()
                ? "the common name %s (%s)"
                        .formatted(String.join(" or ", commonNames), Setting.PEER_CERT_ALLOWED_CN.flag())
                : "the name %s (%s)"
                        .formatted(String.join(" or ", hostNames), Setting.PEER_CERT_ALLOWED_HOSTNAME.flag());
    }
}
