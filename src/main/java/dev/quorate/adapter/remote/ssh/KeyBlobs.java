package dev.quorate.adapter.remote.ssh;

import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/** Public keys and certificates as the protocol encodes them (RFC 4253, 6.6; OpenSSH's PROTOCOL.certkeys). */
final class KeyBlobs {

    private static final String CERTIFIED = "-cert-v01@openssh.com";
    private static final String VENDOR = "@openssh.com";

    private KeyBlobs() {}

    /** The key of a line such as {@code ssh-ed25519 AAAA… comment}; empty for any other line. */
    static Optional<byte[]> parse(String line) {
        String[] words = line.strip().split("\\s+");
        try {
            return words.length < 2
                    ? Optional.empty()
                    : Optional.of(Base64.getDecoder().decode(words[1]))
                            .filter(blob -> type(blob).equals(words[0]));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Such as {@code ssh-ed25519}; an empty text if the bytes are not a key. */
    static String type(byte[] blob) {
        try {
            return new Buffer.PlainBuffer(blob).readString();
        } catch (Buffer.BufferException e) {
            return "";
        }
    }

    static byte[] of(PublicKey key) {
        return new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
    }

    static boolean isCertificate(String type) {
        return type.endsWith(CERTIFIED);
    }

    /** The name of a key type or an algorithm for certificates. */
    static String certified(String name) {
        return name.replace(VENDOR, "") + CERTIFIED;
    }

    /** The signature algorithms of a key type, the best first. */
    static List<String> algorithms(String type) {
        List<String> rsa = List.of("rsa-sha2-512", "rsa-sha2-256", "ssh-rsa");
        if (type.equals(certified("ssh-rsa"))) {
            return rsa.stream().map(KeyBlobs::certified).toList();
        }
        return type.equals("ssh-rsa") ? rsa : List.of(type);
    }

    /** The key that a certificate is for; anything else as it is. */
    static byte[] plain(byte[] blob) {
        if (!isCertificate(type(blob))) {
            return blob;
        }
        String type = type(blob).replace(CERTIFIED, "");
        var key = new Buffer.PlainBuffer().putString(type.startsWith("sk-") ? type + VENDOR : type);
        try {
            var certificate = new Buffer.PlainBuffer(blob);
            certificate.readString();
            certificate.readStringAsBytes(); // the nonce
            for (int field = 0; field < fields(type); field++) {
                key.putString(certificate.readStringAsBytes());
            }
            return key.getCompactData();
        } catch (Buffer.BufferException e) {
            return blob;
        }
    }

    static boolean sameKey(byte[] one, byte[] other) {
        return Arrays.equals(plain(one), plain(other));
    }

    private static int fields(String type) {
        return switch (type) {
            case "ssh-ed25519" -> 1;
            case "sk-ecdsa-sha2-nistp256" -> 3;
            case "ssh-dss" -> 4;
            default -> 2;
        };
    }
}
