package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;

/** Finds peer ports that serve other machines without TLS. */
final class PeerTlsCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        if (cluster.state().members().stream()
                .flatMap(member -> member.member().peerUrls().stream())
                .anyMatch(ClientTlsCheck::isOpen)) {
            findings.warning(
                    "members talk without TLS: anybody who reaches the peer port can pose as one",
                    "serve peers with TLS, or let a firewall admit only the members");
        }
    }
}
