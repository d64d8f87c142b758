package dev.quorate.adapter.x509;

import java.math.BigInteger;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.ScryptParams;
import org.bouncycastle.asn1.pkcs.KeyDerivationFunc;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCS12PBEParams;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;

/** Limits the work for decrypting a key: a file could ask for billions of rounds or gigabytes of memory. */
final class KeyDerivation {

    /** About 20 s. openssl's default is 2,048, ours is 600,000. */
    private static final BigInteger MOST_ROUNDS = BigInteger.valueOf(20_000_000);

    private static final BigInteger MOST_MEMORY = BigInteger.valueOf(256 << 20);
    private static final BigInteger SCRYPT_BLOCK = BigInteger.valueOf(128);

    private KeyDerivation() {}

    static boolean isBearable(AlgorithmIdentifier encryption) {
        if (encryption.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            return isBearable(
                    PBES2Parameters.getInstance(encryption.getParameters()).getKeyDerivationFunc());
        }
        ASN1Encodable parameters = encryption.getParameters();
        return parameters == null
                || isFew(PKCS12PBEParams.getInstance(parameters).getIterations());
    }

    private static boolean isBearable(KeyDerivationFunc function) {
        if (function.getAlgorithm().equals(MiscObjectIdentifiers.id_scrypt)) {
            ScryptParams scrypt = ScryptParams.getInstance(function.getParameters());
            BigInteger memory = SCRYPT_BLOCK.multiply(scrypt.getCostParameter()).multiply(scrypt.getBlockSize());
            return memory.compareTo(MOST_MEMORY) <= 0 && isFew(scrypt.getParallelizationParameter());
        }
        boolean usual = function.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2);
        return !usual
                || isFew(PBKDF2Params.getInstance(function.getParameters()).getIterationCount());
    }

    private static boolean isFew(BigInteger rounds) {
        return rounds.signum() > 0 && rounds.compareTo(MOST_ROUNDS) <= 0;
    }
}
