package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.ConfigurationSpec.Reach;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.SafeDefaults;
import java.util.List;

/** Checks who can reach the members over the network. */
final class Exposure implements Check<ClusterSpec> {

    private static final List<String> EVERYONE = List.of("any", "0.0.0.0/0", "::/0");

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        Listening listening = spec.configuration().listening();
        Ports ports = spec.configuration().ports();
        boolean guarded = spec.firewall().kind() != FirewallSpec.Kind.NONE;
        if (listening.clients() == Reach.EVERYWHERE) {
            wildcard("configuration.listen.clients", "clients", ports.client(), guarded, findings);
        }
        if (listening.peers() == Reach.EVERYWHERE) {
            wildcard("configuration.listen.peers", "peers", ports.peer(), guarded, findings);
        }
        if (ports.metrics().isPresent() && listening.metricsScheme().equals("http")) {
            metrics(ports.metrics().getAsInt(), guarded, findings);
        }
        firewall(spec, findings);
        if (!AllowedPeers.facingClients(new SafeDefaults(spec).applied()).stream()
                .allMatch(AllowedPeers::restricts)) {
            findings.warning(
                    "configuration.options",
                    "the peer port accepts client certificates, so a client can impersonate a member",
                    "set peer-cert-allowed-hostname to a name in certificates.loopback-names that no client has");
        }
    }

    private static void metrics(int port, boolean guarded, Findings findings) {
        String message =
                "metrics and health checks are served without TLS on port " + port + " to everyone who can reach ";
        if (guarded) {
            findings.note(
                    "configuration.ports.metrics",
                    message + "it",
                    "list the allowed hosts in firewall.metrics; by default no host is allowed");
        } else {
            findings.warning("configuration.ports.metrics", message + "the host", "restrict access with a firewall");
        }
    }

    private static void wildcard(String path, String whom, int port, boolean guarded, Findings findings) {
        String message = "members listen for " + whom + " on port " + port + " of every address of their hosts";
        if (guarded) {
            findings.note(path, message, "check that the firewall allows only the intended hosts");
        } else {
            findings.warning(path, message, "listen only on the members' own addresses, or configure a firewall");
        }
    }

    private static void firewall(ClusterSpec spec, Findings findings) {
        if (spec.firewall().clients().stream().anyMatch(EVERYONE::contains)) {
            findings.warning(
                    "firewall.clients",
                    "the firewall allows any address to reach the client port",
                    "list only the networks of your clients");
        }
        if (spec.firewall().peers().stream().anyMatch(EVERYONE::contains)) {
            findings.warning(
                    "firewall.peers",
                    "the firewall allows any address to reach the peer port",
                    "allow only the members");
        }
        if (spec.firewall().metrics().stream().anyMatch(EVERYONE::contains)) {
            findings.warning(
                    "firewall.metrics",
                    "the firewall allows any address to reach the metrics port, which does not require a certificate",
                    "list only the hosts that collect metrics");
        }
        boolean publicly =
                spec.members().stream().anyMatch(member -> !member.publicNames().isEmpty());
        if (publicly && spec.firewall().kind() == FirewallSpec.Kind.NONE) {
            findings.note(
                    "firewall",
                    "members have public names, and no firewall restricts access",
                    "set firewall.kind, or use your provider's firewall");
        }
    }
}
