package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;

/** Finds client ports and peer ports that serve other machines without TLS. */
final class OpenAccessCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        boolean reachable = cluster.state().members().stream()
                .flatMap(member -> member.member().clientUrls().stream())
                .anyMatch(OpenAccessCheck::isOpen);
        if (reachable && cluster.authentication().filter(on -> !on).isPresent()) {
            findings.warning(
                    "anybody who reaches the client port can read and change everything",
                    "serve TLS with client certificates, or auth enable");
        } else if (reachable) {
            findings.warning("passwords and data cross the network unencrypted", "serve clients with TLS");
        }
        if (cluster.state().members().stream()
                .flatMap(member -> member.member().peerUrls().stream())
                .anyMatch(OpenAccessCheck::isOpen)) {
            findings.warning(
                    "members talk without TLS: anybody who reaches the peer port can pose as one",
                    "serve peers with TLS, or let a firewall admit only the members");
        }
    }

    private static boolean isOpen(String url) {
        return url.startsWith("http://") && !url.matches("http://(localhost|127\\.|\\[::1]).*");
    }
}
