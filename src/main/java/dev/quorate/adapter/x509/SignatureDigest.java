package dev.quorate.adapter.x509;

import java.util.Locale;

/** The digest that a signature uses. Ed25519 keys have a fixed digest and ignore this. */
public enum SignatureDigest {
    SHA256,
    SHA384,
    SHA512;

    /** The digest that matches the strength of a key of {@code type}. */
    public static SignatureDigest strongEnoughFor(KeyType type) {
        return switch (type) {
            case RSA_2048, RSA_3072, RSA_4096, EC_P256, ED25519 -> SHA256;
            case EC_P384 -> SHA384;
            case EC_P521 -> SHA512;
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
