package dev.quorate.adapter.etcd.grpc;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Types of private keys that neither Go nor the JDK supports for TLS, with their object identifiers. */
enum KeyKind {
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
