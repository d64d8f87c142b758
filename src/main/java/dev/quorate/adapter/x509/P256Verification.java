package dev.quorate.adapter.x509;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.SignatureSpi;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.util.List;
import java.util.Map;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.jspecify.annotations.Nullable;

/**
 * Lets Bouncy Castle verify ECDSA signatures with SHA-256 and a P-256 key. Before its first one, the JDK computes a large
 * table, and Bouncy Castle's own provider takes even longer to load. Signing and other curves stay with the JDK.
 */
public final class P256Verification extends Provider {

    private static final String NAME = "QuorateP256";

    P256Verification() {
        super(NAME, "1", "verifies SHA256withECDSA with P-256 keys");
        putService(
                new Service(
                        this,
                        "Signature",
                        "SHA256withECDSA",
                        Verifier.class.getName(),
                        List.of("1.2.840.10045.4.3.2"),
                        Map.of()) {
                    @Override
                    public Object newInstance(@Nullable Object unused) {
                        return new Verifier();
                    }
                });
    }

    /** Puts it before the JDK's providers, unless it is there. */
    public static void install() {
        var _ = Verifier.CURVE;
        Security.insertProviderAt(new P256Verification(), 1);
    }

    /** The JDK tries its next provider with a key that this one refuses. */
    private static final class Verifier extends SignatureSpi {
        static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

        private final Signer signer = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());

        @Override
        protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
            if (!(key instanceof ECPublicKey elliptic) || !isP256(elliptic.getParams())) {
                throw new InvalidKeyException("not a P-256 key");
            }
            try {
                ECPoint point = elliptic.getW();
                signer.init(
                        false,
                        new ECPublicKeyParameters(
                                CURVE.getCurve().createPoint(point.getAffineX(), point.getAffineY()), CURVE));
            } catch (IllegalArgumentException e) {
                throw new InvalidKeyException(e);
            }
        }

        private static boolean isP256(ECParameterSpec given) {
            return given.getOrder().equals(CURVE.getN())
                    && given.getCurve().getField() instanceof ECFieldFp field
                    && field.getP().equals(CURVE.getCurve().getField().getCharacteristic());
        }

        @Override
        protected void engineUpdate(byte one) {
            signer.update(one);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int offset, int length) {
            signer.update(bytes, offset, length);
        }

        @Override
        protected boolean engineVerify(byte[] signature) {
            return signer.verifySignature(signature);
        }

        @Override
        protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
            throw new InvalidKeyException("this provider only verifies");
        }

        @Override
        protected byte[] engineSign() {
            throw new IllegalStateException("this provider only verifies");
        }

        @Deprecated
        @Override
        protected void engineSetParameter(String name, Object value) {
            throw new InvalidParameterException(name);
        }

        @Deprecated
        @Override
        protected Object engineGetParameter(String name) {
            throw new InvalidParameterException(name);
        }
    }
}
