package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PrivateKeys;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Reads the unencrypted private key of a client. One in PKCS#8 needs only the JDK, which saves loading Bouncy Castle. */
final class ClientKeys {

    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

    private ClientKeys() {}

    static PrivateKey read(PemFile pem) {
        Path file = pem.file();
        List<Pem> blocks = pem.blocks();
        for (Pem block : blocks) {
            if (block.isEncrypted()) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "key " + file + " is encrypted",
                        "decrypt it into a file that only you can read: openssl pkey -in " + file + " -out KEY");
            }
            if (block.isKey()) {
                return parse(file, block, blocks);
            }
        }
        String remedy = "specify the client's private key (a PEM file) with --key, and its certificate with --cert";
        if (blocks.stream().anyMatch(Pem::isCertificate)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    file + " contains a certificate, not a private key; the files may have been swapped",
                    remedy);
        }
        throw pem.without("private key", remedy);
    }

    private static PrivateKey parse(Path file, Pem block, List<Pem> blocks) {
        try {
            return parse(file, block.type().equals("PRIVATE KEY") ? block.content() : PrivateKeys.pkcs8(block, blocks));
        } catch (GeneralSecurityException e) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "cannot read the private key in " + file,
                    "RSA, EC and Ed25519 keys are supported; check the file with openssl pkey -in " + file
                            + " -noout -text",
                    e);
        }
    }

    private static PrivateKey parse(Path file, byte[] pkcs8) throws GeneralSecurityException {
        Optional<String> kind = KeyKind.of(pkcs8);
        if (kind.isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the private key in %s is %s, which etcd does not support for TLS".formatted(file, kind.get()),
                    "use an RSA key, an Ed25519 key, or an EC key on P-256, P-384 or P-521");
        }
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(pkcs8);
        var last = new GeneralSecurityException();
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (GeneralSecurityException e) {
                last = e;
            }
        }
        throw last;
    }

    /** Types of private keys that neither Go nor the JDK supports for TLS, with their object identifiers. */
    private enum KeyKind {
        SECP256K1("an EC key on the curve secp256k1", "06052b8104000a"),
        P_224("an EC key on the curve P-224", "06052b81040021"),
        P_192("an EC key on the curve P-192", "06082a8648ce3d030101"),
        SECP160R1("an EC key on the curve secp160r1", "06052b81040008"),
        BRAINPOOL_256("an EC key on the curve brainpoolP256r1", "06092b2403030208010107"),
        BRAINPOOL_320("an EC key on the curve brainpoolP320r1", "06092b2403030208010109"),
        BRAINPOOL_384("an EC key on the curve brainpoolP384r1", "06092b240303020801010b"),
        BRAINPOOL_512("an EC key on the curve brainpoolP512r1", "06092b240303020801010d"),
        SECT("an EC key on a binary curve", "06072a8648ce3d010203"),
        SM2("an EC key on the curve SM2", "06082a811ccf5501822d"),
        RSA_PSS("an RSA-PSS key", "06092a864886f70d01010a"),
        ED448("an Ed448 key", "06032b6571"),
        X25519("an X25519 key, which cannot sign", "06032b656e"),
        DSA("a DSA key", "06072a8648ce380401"),
        ML_DSA("an ML-DSA key", "060960864801650304031");

        /** Number of bytes to search: the algorithm is at the beginning of a PKCS#8 key. */
        private static final int HEAD = 48;

        private final String words;
        private final String identifier;

        KeyKind(String words, String identifier) {
            this.words = words;
            this.identifier = identifier;
        }

        static Optional<String> of(byte[] pkcs8) {
            String head = HexFormat.of().formatHex(pkcs8, 0, Math.min(HEAD, pkcs8.length));
            return Arrays.stream(values())
                    .filter(kind -> head.contains(kind.identifier))
                    .map(kind -> kind.words)
                    .findFirst();
        }
    }
}
