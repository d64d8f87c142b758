package dev.quorate.adapter.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class P256VerificationTest {

    private static final String ALGORITHM = "SHA256withECDSA";
    private static final byte[] TEXT = "to be signed".getBytes(StandardCharsets.UTF_8);

    @BeforeAll
    static void install() {
        P256Verification.install();
    }

    @Test
    void verifiesWhatTheJdkHasSigned() throws Exception {
        KeyPair pair = pair("secp256r1");
        Signature verifier = verifier(pair.getPublic(), TEXT);

        assertThat(verifier.verify(signature(pair))).isTrue();
        assertThat(verifier.getProvider()).isInstanceOf(P256Verification.class);
    }

    @Test
    void refusesAnotherTextAndAnotherKey() throws Exception {
        KeyPair pair = pair("secp256r1");
        byte[] signature = signature(pair);

        assertThat(verifier(pair.getPublic(), new byte[1]).verify(signature)).isFalse();
        assertThat(verifier(pair("secp256r1").getPublic(), TEXT).verify(signature))
                .isFalse();
    }

    @Test
    void refusesEveryDamagedSignature() throws Exception {
        KeyPair pair = pair("secp256r1");
        byte[] signature = signature(pair);

        for (int index = 0; index < signature.length; index++) {
            byte[] changed = signature.clone();
            changed[index] ^= 1;
            assertThat(verifier(pair.getPublic(), TEXT).verify(changed)).isFalse();
            assertThat(verifier(pair.getPublic(), TEXT).verify(Arrays.copyOf(signature, index)))
                    .isFalse();
        }
        assertThat(verifier(pair.getPublic(), TEXT).verify(HexFormat.of().parseHex("3006020100020100")))
                .as("both numbers are zero")
                .isFalse();
    }

    @Test
    void leavesOtherCurvesToTheJdk() throws Exception {
        KeyPair pair = pair("secp384r1");
        Signature verifier = verifier(pair.getPublic(), TEXT);

        assertThat(verifier.verify(signature(pair))).isTrue();
        assertThat(verifier.getProvider().getName()).isEqualTo("SunEC");
    }

    @Test
    void refusesAPointThatIsNotOnTheCurve() throws Exception {
        ECPublicKey real = (ECPublicKey) pair("secp256r1").getPublic();
        PublicKey key = KeyFactory.getInstance("EC")
                .generatePublic(new ECPublicKeySpec(new ECPoint(BigInteger.ONE, BigInteger.TWO), real.getParams()));

        assertThatThrownBy(() ->
                        Signature.getInstance(ALGORITHM, new P256Verification()).initVerify(key))
                .isInstanceOf(InvalidKeyException.class);
    }

    private static KeyPair pair(String curve) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }

    private static byte[] signature(KeyPair pair) throws GeneralSecurityException {
        Signature signer = Signature.getInstance(ALGORITHM);
        signer.initSign(pair.getPrivate());
        signer.update(TEXT);
        return signer.sign();
    }

    private static Signature verifier(PublicKey key, byte[] text) throws GeneralSecurityException {
        Signature verifier = Signature.getInstance(ALGORITHM);
        verifier.initVerify(key);
        verifier.update(text);
        return verifier;
    }
}
