package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.HostRules;

/** Checks whether a certificate is valid for a host, or has the host only as a name of the wrong type. */
final class Coverage {

    private Coverage() {}

    static boolean covers(Certificate certificate, String host) {
        return certificate.names().stream().anyMatch(name -> HostRules.covers(name, host));
    }

    /**
     * Whether it has {@code host} only as a name of the wrong type, such as an IP address as a DNS name, which clients ignore.
     */
    static boolean hasItOfAnotherType(Certificate certificate, String host) {
        return !covers(certificate, host)
                && certificate.names().stream().map(AlternativeName::value).anyMatch(host::equalsIgnoreCase);
    }
}
