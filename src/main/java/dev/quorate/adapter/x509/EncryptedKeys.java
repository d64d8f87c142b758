package dev.quorate.adapter.x509;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.ScryptParams;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.EncryptionScheme;
import org.bouncycastle.asn1.pkcs.KeyDerivationFunc;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCS12PBEParams;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;

/**
 * Encrypts and decrypts private keys with a passphrase. Keys are written as PKCS#8 with PBKDF2-HMAC-SHA256 and AES-256-CBC,
 * which openssl has read since 1.0.2. scrypt is not used because, at a sufficient strength, it exceeds the memory limit of
 * OpenSSL 3.0.
 */
public final class EncryptedKeys {

    private static final int ITERATIONS = 600_000;
    private static final int KEY_BITS = 256;
    private static final int SALT_BYTES = 16;
    private static final int BLOCK_BYTES = 16;

    private EncryptedKeys() {}

    public static Pem encrypt(PrivateKey key, Passphrase passphrase) {
        SecureRandom random = new SecureRandom();
        byte[] salt = new byte[SALT_BYTES];
        byte[] vector = new byte[BLOCK_BYTES];
        random.nextBytes(salt);
        random.nextBytes(vector);
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            cipher.init(Cipher.ENCRYPT_MODE, derive(passphrase, salt), new IvParameterSpec(vector));
            byte[] encrypted = cipher.doFinal(key.getEncoded());
            byte[] info = new EncryptedPrivateKeyInfo(scheme(salt, vector), encrypted).getEncoded();
            return new Pem("ENCRYPTED PRIVATE KEY", info);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot encrypt a key", e);
        }
    }

    private static SecretKeySpec derive(Passphrase passphrase, byte[] salt) throws GeneralSecurityException {
        PBEKeySpec secret = new PBEKeySpec(passphrase.characters(), salt, ITERATIONS, KEY_BITS);
        byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(secret)
                .getEncoded();
        secret.clearPassword();
        return new SecretKeySpec(key, "AES");
    }

    private static AlgorithmIdentifier scheme(byte[] salt, byte[] vector) {
        AlgorithmIdentifier hash = new AlgorithmIdentifier(PKCSObjectIdentifiers.id_hmacWithSHA256, DERNull.INSTANCE);
        PBKDF2Params derivation = new PBKDF2Params(salt, ITERATIONS, hash);
        PBES2Parameters parameters = new PBES2Parameters(
                new KeyDerivationFunc(PKCSObjectIdentifiers.id_PBKDF2, derivation),
                new EncryptionScheme(NISTObjectIdentifiers.id_aes256_CBC, new DEROctetString(vector)));
        return new AlgorithmIdentifier(PKCSObjectIdentifiers.id_PBES2, parameters);
    }

    static PrivateKey decrypt(Path file, Pem block, PassphraseSource source) {
        try (Passphrase passphrase = source.passphraseFor(file.toString())) {
            try {
                return decrypt(file, block, passphrase, !passphrase.isAscii());
            } catch (OperatorException first) {
                try (Passphrase earlier = passphrase.earlier().orElseThrow(() -> first)) {
                    return decrypt(file, block, earlier, false);
                } catch (OperatorException _) {
                    throw first;
                }
            }
        }
    }

    /** @param bytesToo whether to try again with the passphrase's UTF-8 bytes as characters */
    private static PrivateKey decrypt(Path file, Pem block, Passphrase passphrase, boolean bytesToo) {
        try {
            return PrivateKeys.fromInfo(info(block, passphrase));
        } catch (GeneralSecurityException
                | IOException
                | PKCSException
                | OperatorCreationException
                | RuntimeException e) { // Bouncy Castle throws various exceptions for damaged input
            if (isUnknownScheme(e)) {
                throw new OperatorException(unknownScheme(file), e);
            }
            if (!bytesToo) {
                throw new OperatorException(wrong(file), e);
            }
            try (Passphrase bytes = passphrase.asBytes()) {
                return decrypt(file, block, bytes, false);
            }
        }
    }

    private static Failure wrong(Path file) {
        return new Failure(
                "wrong passphrase for " + file,
                "check that it is the passphrase of this key; nothing was changed",
                ExitCode.INVALID_INPUT);
    }

    private static Failure unknownScheme(Path file) {
        return new Failure(
                "the encryption of " + file + " is not supported",
                "convert the key to a common encryption: openssl pkey -aes256 -in KEY -out NEW; nothing"
                        + " was changed",
                ExitCode.INVALID_INPUT);
    }

    /** Whether Bouncy Castle failed because it does not support the cipher or the key derivation. */
    private static boolean isUnknownScheme(Throwable thrown) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            boolean unknown = each instanceof IllegalStateException
                    && String.valueOf(each.getMessage()).contains("no key size for algorithm");
            if (unknown || each instanceof NoSuchAlgorithmException) {
                return true;
            }
        }
        return false;
    }

    /**
     * Decrypts with Bouncy Castle, which reads every scheme that openssl has ever written. Its provider is created for this
     * call only.
     */
    private static byte[] info(Pem block, Passphrase passphrase)
            throws IOException, PKCSException, OperatorCreationException, NoSuchAlgorithmException {
        BouncyCastleProvider provider = new BouncyCastleProvider();
        try (PEMParser parser = new PEMParser(new StringReader(block.text()))) {
            Object content = parser.readObject();
            if (content instanceof PEMEncryptedKeyPair pair) {
                PEMKeyPair opened = pair.decryptKeyPair(new JcePEMDecryptorProviderBuilder()
                        .setProvider(provider)
                        .build(passphrase.characters()));
                return opened.getPrivateKeyInfo().getEncoded();
            }
            if (!(content instanceof PKCS8EncryptedPrivateKeyInfo encrypted)) {
                throw new IOException("no encrypted key");
            }
            AlgorithmIdentifier encryption = encrypted.toASN1Structure().getEncryptionAlgorithm();
            if (!KeyDerivation.isBearable(encryption)) {
                throw new NoSuchAlgorithmException("the key derivation cost is too high");
            }
            return encrypted
                    .decryptPrivateKeyInfo(new JceOpenSSLPKCS8DecryptorProviderBuilder()
                            .setProvider(provider)
                            .build(passphrase.characters()))
                    .getEncoded();
        }
    }

    /** Limits the work for decrypting a key: a file could ask for billions of rounds or gigabytes of memory. */
    private static final class KeyDerivation {

        /** About 20 s. openssl's default is 2,048, ours is 600,000. */
        private static final BigInteger MAX_ROUNDS = BigInteger.valueOf(20_000_000);

        private static final BigInteger MAX_MEMORY = BigInteger.valueOf(256 << 20);
        private static final BigInteger SCRYPT_BLOCK = BigInteger.valueOf(128);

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
                BigInteger memory =
                        SCRYPT_BLOCK.multiply(scrypt.getCostParameter()).multiply(scrypt.getBlockSize());
                return memory.compareTo(MAX_MEMORY) <= 0 && isFew(scrypt.getParallelizationParameter());
            }
            boolean usual = function.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2);
            return !usual
                    || isFew(PBKDF2Params.getInstance(function.getParameters()).getIterationCount());
        }

        private static boolean isFew(BigInteger rounds) {
            return rounds.signum() > 0 && rounds.compareTo(MAX_ROUNDS) <= 0;
        }
    }
}
