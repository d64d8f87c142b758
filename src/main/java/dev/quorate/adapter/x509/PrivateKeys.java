package dev.quorate.adapter.x509;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes private keys in PEM. */
public final class PrivateKeys {

    private PrivateKeys() {}

    public static Pem encode(KeyPair pair, KeyEncoding encoding) {
        try {
            return switch (encoding) {
                case PKCS8 -> new Pem("PRIVATE KEY", pkcs8(pair));
                case PKCS1 -> new Pem("RSA PRIVATE KEY", inner(pair));
                case SEC1 -> new Pem("EC PRIVATE KEY", sec1(pair));
            };
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode a " + encoding.word() + " key", e);
        }
    }

    private static byte[] inner(KeyPair pair) throws IOException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
        return info.parsePrivateKey().toASN1Primitive().getEncoded();
    }

    /** Encodes as PKCS#8. EC keys include their public key, as openssl writes them. */
    private static byte[] pkcs8(KeyPair pair) throws IOException {
        byte[] plain = pair.getPrivate().getEncoded();
        if (!(pair.getPrivate() instanceof java.security.interfaces.ECPrivateKey)) {
            return plain;
        }
        AlgorithmIdentifier algorithm = PrivateKeyInfo.getInstance(plain).getPrivateKeyAlgorithm();
        return new PrivateKeyInfo(algorithm, sec1(pair, null)).getEncoded();
    }

    private static byte[] sec1(KeyPair pair) throws IOException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
        return sec1(pair, info.getPrivateKeyAlgorithm().getParameters()).getEncoded();
    }

    /**
     * An EC key with its public key and, unless null, its curve. The JDK leaves out both, and other programs cannot read such
     * a key.
     */
    private static ECPrivateKey sec1(KeyPair pair, @Nullable ASN1Encodable curve) {
        SubjectPublicKeyInfo publicKey =
                SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
        java.security.interfaces.ECPrivateKey key = (java.security.interfaces.ECPrivateKey) pair.getPrivate();
        int bits = key.getParams().getOrder().bitLength();
        return new ECPrivateKey(bits, key.getS(), publicKey.getPublicKeyData(), curve);
    }

    /** @throws GeneralSecurityException if the content is not a key of a supported algorithm */
    static PrivateKey decode(Pem block) throws GeneralSecurityException {
        try {
            return fromInfo(pkcs8(block, List.of()));
        } catch (RuntimeException e) { // Bouncy Castle throws various exceptions for damaged input
            throw new GeneralSecurityException(e);
        }
    }

    /**
     * The unencrypted {@code key} in PKCS#8, the only encoding that the JDK reads.
     *
     * @param blocks of its file, where openssl may have written the curve
     */
    public static byte[] pkcs8(Pem key, List<Pem> blocks) throws GeneralSecurityException {
        try {
            return switch (key.type()) {
                case "RSA PRIVATE KEY" -> wrap(rsa(), key.content());
                case "EC PRIVATE KEY" -> wrap(curveOf(key.content(), blocks), key.content());
                default -> key.content();
            };
        } catch (IOException | RuntimeException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static AlgorithmIdentifier rsa() {
        return new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
    }

    private static AlgorithmIdentifier curveOf(byte[] sec1, List<Pem> blocks) throws IOException {
        ASN1Encodable curve = ECPrivateKey.getInstance(sec1).getParametersObject();
        if (curve == null) {
            curve = ASN1Primitive.fromByteArray(blocks.stream()
                    .filter(block -> block.type().equals("EC PARAMETERS"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("an EC key without its curve"))
                    .content());
        }
        return new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve);
    }

    private static byte[] wrap(AlgorithmIdentifier algorithm, byte[] inner) throws IOException {
        return new PrivateKeyInfo(algorithm, ASN1Primitive.fromByteArray(inner)).getEncoded();
    }

    /** @param info a private key encoded as PKCS#8 */
    static PrivateKey fromInfo(byte[] info) throws GeneralSecurityException {
        ASN1ObjectIdentifier algorithm =
                PrivateKeyInfo.getInstance(info).getPrivateKeyAlgorithm().getAlgorithm();
        return KeyFactory.getInstance(name(algorithm)).generatePrivate(new PKCS8EncodedKeySpec(info));
    }

    /** The JDK's name of a key's algorithm, or the object identifier if the algorithm is not supported. */
    static String name(ASN1ObjectIdentifier algorithm) {
        if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            return "RSA";
        }
        if (algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            return "EC";
        }
        if (algorithm.equals(EdECObjectIdentifiers.id_Ed25519)) {
            return "Ed25519";
        }
        return algorithm.getId();
    }
}
