package dev.quorate.adapter.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/** What a server presents: its key, which a certificate may come with. */
record PresentedKey(PublicKey presented) {

    private static final long HOST_CERTIFICATE = 2;

    /** The key itself, which stays the same when its certificate is renewed. */
    HostKey key() {
        return HostKey.of(KeyBlobs.of(presented));
    }

    /** The key or the certificate, as it was sent. */
    HostKey whole() {
        byte[] blob = KeyBlobs.of(presented);
        return new HostKey(KeyBlobs.type(blob), blob);
    }

    /** The key that the certificate says it is signed with; empty without a certificate. */
    Optional<HostKey> authority() {
        return presented instanceof Certificate<?> certificate
                ? Optional.of(HostKey.of(certificate.getSignatureKey()))
                : Optional.empty();
    }

    /** Why this is not a valid certificate of the server at {@code now}; empty if it is one. */
    Optional<String> fault(SshHop hop, Instant now) {
        if (!(presented instanceof Certificate<?> certificate) || certificate.getType() != HOST_CERTIFICATE) {
            return Optional.of("is not a host certificate");
        }
        String name =
                hop.options().enabled("hostkeyalias").orElseGet(hop::address).toLowerCase(Locale.ROOT);
        List<String> principals = certificate.getValidPrincipals();
        if (!principals.isEmpty() && !principals.contains(name)) {
            String listed = String.join(", ", principals).replaceAll("[^ -~]", "?");
            return Optional.of("is for %.200s, not for %s".formatted(listed, name));
        }
        if (now.isBefore(certificate.getValidAfter().toInstant())) {
            return Optional.of(
                    "is not valid before " + certificate.getValidAfter().toInstant());
        }
        if (!now.isBefore(certificate.getValidBefore().toInstant())) {
            return Optional.of("expired at " + certificate.getValidBefore().toInstant());
        }
        if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("has critical options");
        }
        return signatureFault(certificate, name, hop.options());
    }

    private static Optional<String> signatureFault(Certificate<?> certificate, String name, SshOptions options) {
        String algorithm = KeyBlobs.type(certificate.getSignature());
        if (!options.allows("casignaturealgorithms", algorithm)) {
            return Optional.of("is signed with an algorithm that CASignatureAlgorithms does not allow");
        }
        try {
            String fault = KeyType.CertUtils.verifyHostCertificate(KeyBlobs.of(certificate), certificate, name);
            return Optional.ofNullable(fault).map(_ -> "has a signature that cannot be verified");
        } catch (Buffer.BufferException | RuntimeException e) {
            return Optional.of("has a signature that cannot be verified");
        }
    }

    /** The size of an RSA key in bits; empty for other types. */
    OptionalInt rsaBits() {
        PublicKey key = presented instanceof Certificate<?> certificate ? certificate.getKey() : presented;
        return key instanceof RSAPublicKey rsa ? OptionalInt.of(rsa.getModulus().bitLength()) : OptionalInt.empty();
    }
}
