package dev.quorate.adapter.x509;

import java.security.PrivateKey;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Signs Bouncy Castle's structures with the JDK's signature algorithms. */
final class KeySigner {

    private KeySigner() {}

    static ContentSigner of(PrivateKey key, SignatureDigest digest) {
        String algorithm = algorithm(key, digest);
        try {
            return new JcaContentSignerBuilder(algorithm).build(key);
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("cannot sign with " + algorithm, e);
        }
    }

    /** The JDK's name of the signature algorithm, such as {@code SHA256withECDSA}. */
    static String algorithm(PrivateKey key, SignatureDigest digest) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> digest.name() + "withRSA";
            case "EC" -> digest.name() + "withECDSA";
            default -> "Ed25519";
        };
    }
}
