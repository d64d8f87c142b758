package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.Validity;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;

/** Checks whether an existing certificate satisfies a request. */
final class CertificateMatch {

    /** At least 1/3 of a certificate's lifetime must be left. */
    private static final int MIN_SHARE = 3;

    private CertificateMatch() {}

    static boolean fits(IssuedCertificate present, CertificateRequest wanted, Certificate authority, Instant now) {
        Certificate certificate = present.certificate();
        return Files.exists(present.keyFile())
                && certificate.subject().equals(wanted.subject())
                && new HashSet<>(certificate.names()).equals(new HashSet<>(wanted.names()))
                && certificate.usages().equals(wanted.usages())
                && certificate.keyText().equals(wanted.keyType().word())
                && certificate.isSignedBy(authority)
                && holdsLongEnough(certificate.validity(), now);
    }

    /**
     * Like {@code fits}, but for certificates signed elsewhere, where the terms may differ: extra names, more usages and other
     * key types are accepted.
     */
    static boolean serves(IssuedCertificate present, CertificateRequest wanted, Certificate authority, Instant now) {
        Certificate certificate = present.certificate();
        return Files.exists(present.keyFile())
                && certificate.subject().equals(wanted.subject())
                && new HashSet<>(certificate.names()).containsAll(wanted.names())
                && (!wanted.usages().serves() || certificate.usages().serves())
                && (!wanted.usages().authenticatesClients()
                        || certificate.usages().authenticatesClients())
                && certificate.isSignedBy(authority)
                && holdsLongEnough(certificate.validity(), now);
    }

    private static boolean holdsLongEnough(Validity validity, Instant now) {
        Duration life = Duration.between(validity.notBefore(), validity.notAfter());
        return validity.holdsAt(now.plus(life.dividedBy(MIN_SHARE)));
    }
}
