package dev.quorate.adapter.remote.ssh;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * One line of {@code known_hosts}.
 *
 * @param hosts patterns, or one hashed name
 * @param key of a line with a certificate, the key that it is for
 * @param line counted from 1
 */
record KnownHostEntry(List<String> hosts, HostKey key, Marker marker, Path file, int line) {

    private static final String HASHED = "|1|";

    enum Marker {
        NONE,
        REVOKED,
        CERT_AUTHORITY
    }

    /** Parses a line; empty for a comment or anything that is not an entry. */
    static Optional<KnownHostEntry> of(String text, Path file, int line) {
        List<String> words = List.of(text.strip().split("\\s+"));
        Marker marker = switch (words.getFirst()) {
            case "@revoked" -> Marker.REVOKED;
            case "@cert-authority" -> Marker.CERT_AUTHORITY;
            default -> Marker.NONE;
        };
        List<String> entry = marker == Marker.NONE ? words : words.subList(1, words.size());
        if (entry.size() < 3
                || entry.getFirst().startsWith("#")
                || entry.getFirst().startsWith("@")) {
            return Optional.empty();
        }
        try {
            byte[] blob = Base64.getDecoder().decode(entry.get(2));
            HostKey key = KeyBlobs.isCertificate(entry.get(1)) ? HostKey.of(blob) : new HostKey(entry.get(1), blob);
            return Optional.of(new KnownHostEntry(List.of(entry.getFirst().split(",", -1)), key, marker, file, line));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    boolean isFor(String place) {
        if (hosts.getFirst().startsWith(HASHED)) {
            return hashMatches(hosts.getFirst(), place.toLowerCase(Locale.ROOT));
        }
        return HostPattern.anyMatches(hosts, place);
    }

    /** {@code |1|salt|HMAC-SHA1 of the name, keyed by the salt}, both in base64. */
    private static boolean hashMatches(String hashed, String place) {
        String[] parts = hashed.split("\\|");
        if (parts.length != 4) {
            return false;
        }
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(parts[2]), "HmacSHA1"));
            byte[] wanted = mac.doFinal(place.getBytes(StandardCharsets.UTF_8));
            return MessageDigest.isEqual(wanted, Base64.getDecoder().decode(parts[3]));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }
}
