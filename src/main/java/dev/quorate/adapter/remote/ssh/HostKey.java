package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.files.Sha256;
import java.util.Arrays;
import java.util.Base64;

/**
 * The public key of a server.
 *
 * @param type as in {@code known_hosts}: {@code ssh-ed25519}
 * @param blob the key as the protocol encodes it (RFC 4253, 6.6)
 */
public record HostKey(String type, byte[] blob) {

    /** Of a certificate, this is the key that it is for. */
    static HostKey of(byte[] blob) {
        byte[] plain = KeyBlobs.plain(blob);
        return new HostKey(KeyBlobs.type(plain), plain);
    }

    /** {@code SHA256:…} as OpenSSH shows it. */
    public String fingerprint() {
        byte[] digest = Sha256.digest().digest(blob);
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
    }

    /** The short name of the type: {@code ED25519}. */
    public String shortType() {
        return switch (type) {
            case "ssh-ed25519" -> "ED25519";
            case "ssh-rsa" -> "RSA";
            default -> type.startsWith("ecdsa-") ? "ECDSA" : type;
        };
    }

    /** Type and key as at the end of a {@code known_hosts} line. */
    String text() {
        return type + " " + Base64.getEncoder().encodeToString(blob);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HostKey key && type.equals(key.type) && Arrays.equals(blob, key.blob);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(blob);
    }

    @Override
    public String toString() {
        return shortType() + " " + fingerprint();
    }
}
