package dev.quorate.adapter.x509;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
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
    public record Entry(BigInteger serial, Instant time, RevocationReason reason) {}

    public RevocationList {
        revoked = List.copyOf(revoked);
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
