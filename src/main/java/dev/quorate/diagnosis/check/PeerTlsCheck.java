package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds peer ports that serve other machines without TLS. */
final class PeerTlsCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        if (cluster.state().members().stream()
                .flatMap(member -> member.member().peerUrls().stream())
                .anyMatch(ClientTlsCheck::isOpen)) {
            findings.warning(
                    "the members communicate without TLS, so anyone who can reach the peer port can"
                            + " impersonate a member",
                    "enable peer TLS, or restrict the peer port to the members with a firewall");
        }
    }
}
