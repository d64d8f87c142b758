package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.PeerTrust;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.AllowedPeers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds peer ports that take a client for a member. That port accepts raft messages, and etcd's users and roles do not apply to it. */
public final class PeerPortCheck {

    /** For members that share no name which the clients lack. */
    private static final String NEW_NAME = "peer.localhost";

    private PeerPortCheck() {}

    public static void check(ExaminedCluster cluster, Findings findings) {
        Map<String, PeerTrust> ports = new LinkedHashMap<>();
        cluster.hosts()
                .answers()
                .forEach((member, host) -> host.peerTrust().ifPresent(port -> ports.put(member, port)));
        ports.forEach((member, port) -> {
            AllowedPeers rule = inEffect(cluster, member, port);
            if (port.accepts() == PeerTrust.Accepts.ANYONE) {
                findings.note(
                        member,
                        "the peer port requires no certificate, so any client can impersonate a member",
                        "restrict the peer port to the members with a firewall");
            } else if (port.accepts() == PeerTrust.Accepts.UNKNOWN && !rule.restricts()) {
                findings.note(
                        member,
                        "it is not known whether the peer port accepts client certificates, because a CA file cannot be read",
                        "check that trusted-ca-file and peer-trusted-ca-file have different CAs");
            } else if (port.accepts() == PeerTrust.Accepts.CLIENT_CA && !rule.restricts()) {
                findings.note(
                        member,
                        "the peer port accepts client certificates, so a client can impersonate a member",
                        remedy(port.editing(), nameOfMembers(cluster, List.copyOf(ports.values()))));
            } else if (port.accepts() == PeerTrust.Accepts.CLIENT_CA) {
                admitted(cluster, rule)
                        .forEach(client -> findings.note(
                                member,
                                "the peer port accepts the client certificate %s, because it has %s"
                                        .formatted(client, rule.text()),
                                "give the client a new certificate without that name; then run 'pki revoke %s'"
                                        .formatted(client)));
            }
        });
    }

    private static AllowedPeers inEffect(ExaminedCluster cluster, String member, PeerTrust port) {
        Optional<ObservedSettings> observed = cluster.evidence()
                .settings()
                .of(member)
                .filter(found -> found.complete() != ObservedSettings.Coverage.NONE);
        if (observed.isEmpty()) {
            return port.allowed();
        }
        Map<Setting, String> values = new LinkedHashMap<>();
        for (Setting option : List.of(Setting.PEER_CERT_ALLOWED_CN, Setting.PEER_CERT_ALLOWED_HOSTNAME)) {
            observed.get().effective(option.flag()).ifPresent(entry -> values.put(option, entry.value()));
        }
        return AllowedPeers.of(new NodeSettings(values));
    }

    private static List<String> admitted(ExaminedCluster cluster, AllowedPeers rule) {
        return cluster.evidence().readings().clientCertificates().stream()
                .filter(client -> rule.admits(client.commonName(), client.names()))
                .map(client -> Quoting.of(client.name()))
                .toList();
    }

    /** A name that all members have, and no client that this machine knows. */
    private static Optional<String> nameOfMembers(ExaminedCluster cluster, List<PeerTrust> ports) {
        return ports.getFirst().sharedNames().stream()
                .filter(name ->
                        ports.stream().allMatch(port -> port.sharedNames().contains(name)))
                .filter(name -> admitted(cluster, new AllowedPeers(List.of(), List.of(name)))
                        .isEmpty())
                .findFirst();
    }

    private static String remedy(PeerTrust.Editing editing, Optional<String> shared) {
        String name = shared.orElse(NEW_NAME);
        if (editing == PeerTrust.Editing.BY_OWNER) {
            return (shared.isPresent() ? "" : "give all peer certificates the name %s; then ".formatted(name))
                    + "set peer-cert-allowed-hostname to %s in the definition of each member, and restart them one at a time"
                            .formatted(name);
        }
        return (shared.isPresent()
                        ? ""
                        : "on a machine that has the CA, add %s to certificates.loopback-names, keeping the other names, and run 'cluster up'; then "
                                .formatted(name))
                + (editing == PeerTrust.Editing.OPTION_AS_FLAG ? "set configuration.form to flags; then " : "")
                + "run 'cluster up --option peer-cert-allowed-hostname=%s'".formatted(name);
    }
}
