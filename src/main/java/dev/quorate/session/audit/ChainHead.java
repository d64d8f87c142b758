package dev.quorate.session.audit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * The end of the audit log after its last write, kept in a file next to it. The chain alone would not show that its
 * last lines were removed.
 *
 * @param size of the log in bytes
 * @param hash of its last line; empty if that is not known
 */
record ChainHead(long size, String hash) {

    static final ChainHead NONE = new ChainHead(0, "");

    private static final int SIZE_DIGITS = 16;
    private static final int LENGTH = SIZE_DIGITS + 1 + 64 + 1;

    static Path fileOf(Path log) {
        return log.resolveSibling(log.getFileName() + ".head");
    }

    /** Reads the head; {@link #NONE} if {@code file} is empty or damaged. */
    static ChainHead read(RandomAccessFile file) throws IOException {
        byte[] bytes = new byte[LENGTH];
        file.seek(0);
        if (file.read(bytes) < LENGTH) {
            return NONE;
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        try {
            return new ChainHead(
                    HexFormat.fromHexDigitsToLong(text, 0, SIZE_DIGITS),
                    text.substring(SIZE_DIGITS).strip());
        } catch (NumberFormatException e) {
            return NONE;
        }
    }

    /** Replaces the previous head with one write, as all heads have the same length. */
    void write(RandomAccessFile file) throws IOException {
        file.seek(0);
        file.write((HexFormat.of().toHexDigits(size) + " " + hash + "\n").getBytes(StandardCharsets.ISO_8859_1));
    }
}
