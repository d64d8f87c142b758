package dev.quorate.adapter.x509;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CRLReason;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v2CRLBuilder;

/**
 * An authority's list of revoked certificates, a CRL (RFC 5280, section 5).
 *
 * @param issued when the list was issued; also used as its CRL number, which must increase with each list
 */
public record RevocationList(List<Entry> revoked, Instant issued, Validity validity) {

    /** A revoked certificate. */
    public record Entry(BigInteger serial, Instant time, RevocationReason reason) {
        public String serialText() {
            return Certificate.serialText(serial);
        }
    }

    public RevocationList {
        revoked = List.copyOf(revoked);
    }

    /** The entries of a list in DER or PEM, whoever has signed it; empty if {@code content} is no such list. */
    public static Optional<List<Entry>> parse(byte[] content) {
        try {
            var list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(content));
            Set<? extends X509CRLEntry> entries = list.getRevokedCertificates();
            return Optional.of(
                    entries == null
                            ? List.of()
                            : entries.stream().map(RevocationList::entry).toList());
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    public static boolean isPem(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).contains("-----BEGIN X509 CRL");
    }

    private static Entry entry(X509CRLEntry entry) {
        CRLReason reason = entry.getRevocationReason();
        return new Entry(
                entry.getSerialNumber(),
                entry.getRevocationDate().toInstant(),
                Arrays.stream(RevocationReason.values())
                        .filter(each -> reason != null && each.name().equals(reason.name()))
                        .findFirst()
                        .orElse(RevocationReason.UNSPECIFIED));
    }

    /** The list in DER, signed by {@code authority}. */
    public byte[] signed(CertificateAuthority authority) {
        X509v2CRLBuilder builder = new X509v2CRLBuilder(authority.name(), Date.from(validity.notBefore()));
        builder.setNextUpdate(Date.from(validity.notAfter()));
        for (Entry each : revoked) {
            builder.addCRLEntry(
                    each.serial(), Date.from(each.time()), each.reason().code());
        }
        try {
            byte[] keyIdentifier =
                    CertificateFields.keyIdentifier(authority.certificate().x509());
            builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyIdentifier));
            builder.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(issued.toEpochMilli())));
            return builder.build(authority.signer(Optional.empty())).getEncoded();
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode a revocation list", e);
        }
    }
}
