package dev.quorate.adapter.x509;

import dev.quorate.base.files.Sha256;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;

/** An X.509 certificate. Two certificates are equal if their encodings are equal. */
public final class Certificate {

    private final X509Certificate x509;
    private final CertificateFields fields;

    private Certificate(X509Certificate x509) {
        this.x509 = x509;
        this.fields = CertificateFields.of(x509);
    }

    /** Wraps a certificate that this package created or decoded. */
    public static Certificate of(X509Certificate x509) {
        return new Certificate(x509);
    }

    /**
     * Decodes a certificate that another program may have created.
     *
     * @throws CertificateException if {@code der} is not exactly one certificate
     */
    public static Certificate parse(byte[] der) throws CertificateException {
        try {
            X509Certificate x509 = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            if (x509.getEncoded().length != der.length) {
                throw new CertificateException("there is extra data after the certificate");
            }
            return new Certificate(x509);
        } catch (RuntimeException e) { // Bouncy Castle throws various exceptions for damaged input
            throw new CertificateException("the certificate is damaged", e);
        }
    }

    public X509Certificate x509() {
        return x509;
    }

    public Subject subject() {
        return fields.subject();
    }

    public Subject issuer() {
        return fields.issuer();
    }

    public List<AlternativeName> names() {
        return fields.names();
    }

    /** Whether it is valid for {@code host}, which may be an IP address in brackets. */
    public boolean covers(String host) {
        return names().stream().anyMatch(name -> HostRules.covers(name, host));
    }

    public Usages usages() {
        return fields.usages();
    }

    public Distribution distribution() {
        return fields.distribution();
    }

    /** The subject key identifier as hexadecimal pairs separated by colons; empty if the certificate has none. */
    public String subjectKeyId() {
        return fields.subjectKeyId();
    }

    /** The authority key identifier, which identifies the signing key, in the same format; empty if there is none. */
    public String authorityKeyId() {
        return fields.authorityKeyId();
    }

    public BigInteger serial() {
        return x509.getSerialNumber();
    }

    /** The serial number in lower-case hexadecimal with an even number of digits, as stored in the index. */
    public String serialText() {
        return serialText(serial());
    }

    static String serialText(BigInteger serial) {
        String digits = serial.toString(16);
        return digits.length() % 2 == 0 ? digits : "0" + digits;
    }

    public Validity validity() {
        return new Validity(x509.getNotBefore().toInstant(), x509.getNotAfter().toInstant());
    }

    /**
     * Whether its basic constraints say CA:TRUE. A self-signed certificate of version 1 cannot say so and counts as an
     * authority, as in Go.
     */
    public boolean isAuthority() {
        return x509.getBasicConstraints() >= 0 || isOldAuthority();
    }

    /** Whether it is self-signed and of X.509 version 1, which has no extensions. */
    public boolean isOldAuthority() {
        return x509.getVersion() == 1 && isSignedBy(this);
    }

    /** Whether it may sign certificates. An authority without key usages may. */
    public boolean maySign() {
        Set<KeyUsage> usage = usages().key();
        return isAuthority() && (usage.isEmpty() || usage.contains(KeyUsage.KEY_CERT_SIGN));
    }

    /** Maximum number of intermediate authorities below it; empty for no limit and for a leaf. */
    public OptionalInt pathLength() {
        int length = x509.getBasicConstraints();
        return length < 0 || length == Integer.MAX_VALUE ? OptionalInt.empty() : OptionalInt.of(length);
    }

    public boolean isSelfIssued() {
        return x509.getSubjectX500Principal().equals(x509.getIssuerX500Principal());
    }

    /**
     * The key type, such as {@code ec-p256} or {@code rsa-2048}. Other keys have the JDK's name of the algorithm, RSA keys
     * also their size.
     */
    public String keyText() {
        return KeyPairs.text(x509.getPublicKey());
    }

    /** Whether it certifies {@code key}. A certificate renewed with the same key still does. */
    public boolean isOf(PublicKey key) {
        return x509.getPublicKey().equals(key);
    }

    /** Whether its key is of a kind that etcd and this console can use. */
    public boolean hasKnownKey() {
        return KeyPairs.typeOf(x509.getPublicKey()).isPresent()
                || x509.getPublicKey().getAlgorithm().equals("RSA");
    }

    /** The JDK's name of the signature algorithm, such as {@code SHA256withECDSA}. */
    public String signatureAlgorithm() {
        return x509.getSigAlgName();
    }

    /** SHA-256 of the DER encoding, as hexadecimal pairs separated by colons. */
    public String fingerprint() {
        return HexFormat.ofDelimiter(":")
                .withUpperCase()
                .formatHex(Sha256.digest().digest(encoded()));
    }

    /**
     * Whether it claims to be self-signed but its own key does not verify the signature. A certificate whose issuer equals its
     * subject may also be signed by an earlier key of the same authority, which is valid.
     */
    public boolean hasWrongSignature() {
        boolean byItself = authorityKeyId().isEmpty() || authorityKeyId().equals(subjectKeyId());
        return isSelfIssued() && byItself && isAlgorithmKnown() && !isSignedBy(this);
    }

    private boolean isAlgorithmKnown() {
        return Security.getAlgorithms("Signature").contains(x509.getSigAlgName().toUpperCase(Locale.ROOT));
    }

    /** Whether {@code authority} signed it. */
    public boolean isSignedBy(Certificate authority) {
        if (!x509.getIssuerX500Principal().equals(authority.x509.getSubjectX500Principal())) {
            return false;
        }
        try {
            x509.verify(authority.x509.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Whether {@code key} is the private half of its key. */
    public boolean belongsTo(PrivateKey key) {
        return KeyPairs.match(key, x509.getPublicKey());
    }

    public String pem() {
        return new Pem("CERTIFICATE", encoded()).text();
    }

    byte[] encoded() {
        return Digests.encoded(x509);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Certificate certificate && x509.equals(certificate.x509);
    }

    @Override
    public int hashCode() {
        return x509.hashCode();
    }

    @Override
    public String toString() {
        return subject() + " (serial " + serialText() + ")";
    }
}
