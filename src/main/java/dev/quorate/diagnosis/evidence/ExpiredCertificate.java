package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.diagnosis.result.Cause;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

/**
 * A certificate whose time is over.
 *
 * @param where the member that has it, or this machine
 * @param name its file or its cluster
 */
public record ExpiredCertificate(String where, String name, Instant since) {

    /** Those of {@code chain} that have expired at {@code now}. */
    public static List<ExpiredCertificate> in(CertificateChain chain, String where, String name, Instant now) {
        return chain.certificates().stream()
                .filter(certificate -> certificate.validity().notAfter().isBefore(now))
                .map(certificate -> of(certificate, where, name))
                .toList();
    }

    private static ExpiredCertificate of(Certificate certificate, String where, String name) {
        return new ExpiredCertificate(where, name, certificate.validity().notAfter());
    }

    public static List<Cause> causes(List<ExpiredCertificate> expired) {
        return expired.stream()
                .map(each -> Cause.fact(Cause.Kind.CERTIFICATE_EXPIRED, each.text()))
                .toList();
    }

    public String text() {
        return "%s: %s expired on %s"
                .formatted(where, name, since.atZone(ZoneOffset.UTC).toLocalDate());
    }
}
