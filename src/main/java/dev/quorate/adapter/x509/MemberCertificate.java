package dev.quorate.adapter.x509;

import java.util.Optional;

/**
 * How the certificates of one member differ from the templates of their roles.
 *
 * @param subject of the certificate that clients see
 * @param peerSubject of the peer certificate, if the member has a separate one
 */
public record MemberCertificate(Optional<Subject> subject, Optional<Subject> peerSubject, Optional<KeyType> keyType) {
    public static final MemberCertificate DEFAULT =
            new MemberCertificate(Optional.empty(), Optional.empty(), Optional.empty());

    CertificateTemplate applyTo(CertificateTemplate template, CertificateProfile profile) {
        KeyType key = keyType.orElse(template.keyType());
        return new CertificateTemplate(
                (profile == CertificateProfile.PEER ? peerSubject : subject).orElse(template.subject()),
                key,
                template.keyEncoding().fits(key) ? template.keyEncoding() : KeyEncoding.PKCS8,
                template.validity(),
                template.certificateFile(),
                template.keyFile(),
                template.special());
    }
}
