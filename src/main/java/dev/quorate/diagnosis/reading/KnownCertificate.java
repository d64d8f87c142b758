package dev.quorate.diagnosis.reading;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/**
 * A certificate that a member uses.
 *
 * @param file on the member's host; empty for the certificate that the member presents to clients
 */
public record KnownCertificate(String member, Optional<Path> file, String serial, Instant expires) {

    public static KnownCertificate of(String member, Optional<Path> file, X509Certificate certificate) {
        return new KnownCertificate(
                member,
                file,
                certificate.getSerialNumber().toString(16),
                certificate.getNotAfter().toInstant());
    }

    public boolean isSameAs(KnownCertificate other) {
        return member.equals(other.member) && serial.equals(other.serial) && expires.equals(other.expires);
    }
}
