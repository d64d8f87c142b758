package dev.quorate.format.kubernetes;

import dev.quorate.adapter.etcd.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Reads {@code k8s:enc:PROVIDER:VERSION:NAME:}, which precedes the ciphertext. The name can contain colons, and about one ciphertext in
 * 200 begins like a further part of it. Such a part counts only if chance cannot explain it.
 */
final class EncryptionHeader {

    private static final int MAX_LENGTH = 300;
    private static final int AES_BLOCK = 16;

    /** Fewer than one ciphertext in a million begins with so many characters of a name, and then a colon. */
    private static final int TOO_LONG_FOR_CHANCE = 8;

    private static final Pattern NAME = Pattern.compile("[\\w./:+-]{1,253}");

    /** k3s and RKE2 name their keys like this. */
    private static final Pattern ENDS_WITH_TIME = Pattern.compile(".*T\\d\\d:\\d\\d:\\d\\d(Z|[+-]\\d\\d:\\d\\d)");

    private EncryptionHeader() {}

    /** @param length of the value, which begins with {@code start} */
    static String describe(Bytes start, int length) {
        String text =
                new String(start.unsafeArray(), 0, Math.min(start.length(), MAX_LENGTH), StandardCharsets.ISO_8859_1);
        String[] parts = text.split(":", 5);
        if (parts.length < 5 || !parts[4].contains(":")) {
            return "encrypted";
        }
        String name = keyName(parts[2], parts[4], length - text.length() + parts[4].length());
        return "encrypted by " + KubeValue.name(parts[2]) + " with "
                + (NAME.matcher(name).matches() ? name : "?");
    }

    /** @param length of the name and the ciphertext, which begin with {@code text} */
    private static String keyName(String provider, String text, int length) {
        int end = text.indexOf(':');
        for (int colon = text.indexOf(':', end + 1); colon > 0; colon = text.indexOf(':', colon + 1)) {
            String longer = text.substring(0, colon);
            boolean fits = switch (provider) {
                case "aescbc" -> (length - colon - 1) % AES_BLOCK == 0;
                case "kms" -> true; // its ciphertext begins with a control character
                default -> colon - end > TOO_LONG_FOR_CHANCE;
            };
            if (NAME.matcher(longer).matches()
                    && (fits || ENDS_WITH_TIME.matcher(longer).matches())) {
                end = colon;
            }
        }
        return text.substring(0, end);
    }
}
