package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds client ports that serve other machines without TLS. */
final class ClientTlsCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        boolean reachable = cluster.state().members().stream()
                .flatMap(member -> member.member().clientUrls().stream())
                .anyMatch(ClientTlsCheck::isOpen);
        if (reachable && cluster.store().authentication().filter(on -> !on).isPresent()) {
            findings.warning(
                    "anyone who can reach the client port can read and change all data",
                    "enable TLS with client certificates, or run auth enable");
        } else if (reachable) {
            findings.warning("passwords and data are sent over the network unencrypted", "enable TLS for clients");
        }
    }

    static boolean isOpen(String url) {
        return url.startsWith("http://") && !url.matches("http://(localhost|127\\.|\\[::1]).*");
    }
}
