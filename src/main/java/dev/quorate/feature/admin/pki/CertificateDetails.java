package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.feature.admin.pki.PropertiesView.Property;
import java.time.Instant;

/** The contents of a certificate, as in {@code openssl x509 -text} but easier to read. */
final class CertificateDetails {

    private CertificateDetails() {}

    static PropertiesView of(GivenCertificateFile file, String state, Instant now) {
        Certificate certificate = file.chain().getFirst();
        return PropertiesView.of(
                new Property("file", file.file().toString()),
                new Property("subject", certificate.subject().toString()),
                new Property("issuer", certificate.issuer().toString()),
                new Property("serial", certificate.serialText()),
                new Property("valid from", certificate.validity().notBefore().toString()),
                new Property("valid until", certificate.validity().notAfter().toString()),
                new Property("state", state(state, certificate, now)),
                new Property("key", certificate.keyText()),
                new Property("signature", certificate.signatureAlgorithm()),
                new Property("ca", authority(certificate)),
                new Property(
                        "key usage",
                        certificate.usages().key().stream().map(KeyUsage::word).toList()),
                new Property(
                        "extended key usage",
                        certificate.usages().extended().stream()
                                .map(ExtendedKeyUsage::word)
                                .toList()),
                new Property(
                        "names",
                        certificate.names().stream()
                                .map(AlternativeName::toString)
                                .toList()),
                new Property("subject key id", certificate.subjectKeyId()),
                new Property("authority key id", certificate.authorityKeyId()),
                new Property("revocation lists", certificate.distribution().revocationLists()),
                new Property("issuer at", certificate.distribution().issuers()),
                new Property("ocsp", certificate.distribution().responders()),
                new Property("fingerprint sha256", certificate.fingerprint()),
                new Property(
                        "chain",
                        file.chain().stream()
                                .skip(1)
                                .map(each -> each.subject().toString())
                                .toList()),
                new Property("clients must trust", trusted(file)));
    }

    private static String state(String state, Certificate certificate, Instant now) {
        long days = certificate.validity().daysLeft(now);
        return state + ", " + (days < 0 ? -days + " days ago" : days + " days left");
    }

    /**
     * The certificate that clients must trust. Empty where this is obvious: for a single certificate that is self-signed or
     * not a CA's.
     */
    private static String trusted(GivenCertificateFile file) {
        Certificate first = file.chain().getFirst();
        boolean plain = file.chain().size() == 1 && (first.isSelfIssued() || !first.isAuthority());
        return plain ? "" : TrustAnchor.of(new CertificateChain(file.chain()));
    }

    private static String authority(Certificate certificate) {
        if (!certificate.isAuthority()) {
            return "no";
        }
        return certificate.pathLength().isPresent()
                ? "yes, with " + certificate.pathLength().getAsInt() + " below it"
                : "yes, with any number below it";
    }
}
