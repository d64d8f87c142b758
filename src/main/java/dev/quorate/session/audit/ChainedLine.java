package dev.quorate.session.audit;

import dev.quorate.base.files.Sha256;
import dev.quorate.kernel.output.JsonRenderer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A line of the audit log as a link of the hash chain. Its last field is {@code hash}: the SHA-256 of the previous
 * line's hash, followed by the bytes of this line before that field.
 *
 * @param body the line before the hash, one character for each byte
 * @param hash in hexadecimal; empty if the line has none
 */
record ChainedLine(String body, String hash) {

    /** Entries without this field are of releases that removed only what looked like a secret. */
    static final String FORMAT = "format";

    private static final String OPENING = ",\"hash\":\"";
    private static final String CLOSING = "\"}";

    /** Length in bytes of what follows the body, without the line break. */
    static final int ENDING = OPENING.length() + 64 + CLOSING.length();

    /** The line for {@code entry} after a line with the hash {@code previous}, which is empty for the first line. */
    static ChainedLine after(String previous, AuditEntry entry) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        new JsonRenderer(json::writeBytes, true).write(entry.tree());
        String body =
                json.toString(StandardCharsets.ISO_8859_1).substring(0, json.size() - 1) + ",\"" + FORMAT + "\":2";
        return new ChainedLine(body, hash(previous, body));
    }

    /** Splits a line, or the end of one, that was read as ISO 8859-1. */
    static ChainedLine parse(String line) {
        int end = line.length() - ENDING;
        if (!line.startsWith(OPENING, end) || !line.endsWith(CLOSING)) {
            return new ChainedLine(line, "");
        }
        return new ChainedLine(
                line.substring(0, end), line.substring(end + OPENING.length(), line.length() - CLOSING.length()));
    }

    /** Whether this line is unchanged and was written after the one with the hash {@code previous}. */
    boolean follows(String previous) {
        return hash.equals(hash(previous, body));
    }

    byte[] bytes() {
        return (body + OPENING + hash + CLOSING + "\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String hash(String previous, String body) {
        return Sha256.of((previous + body).getBytes(StandardCharsets.ISO_8859_1));
    }
}
