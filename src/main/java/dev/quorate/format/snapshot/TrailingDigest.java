package dev.quorate.format.snapshot;

import dev.quorate.base.files.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Computes the SHA-256 of a snapshot piece by piece, and compares it with the one at its end. etcd appends the digest to the
 * database, whose length is a multiple of 512. So a file has a digest if its length is 32 bytes more than such a multiple
 * ({@code client/v3/snapshot/v3_snapshot.go}).
 */
public final class TrailingDigest {

    public static final int LENGTH = 32;

    private static final int SECTOR = 512;

    private final MessageDigest digest = Sha256.digest();
    private final ByteBuffer last = ByteBuffer.allocate(LENGTH);
    private long passed;

    /** Whether a file of {@code size} bytes has a digest at its end. */
    public static boolean within(long size) {
        return size % SECTOR == LENGTH;
    }

    /** Adds the remaining bytes of {@code part}. */
    public void update(ByteBuffer part) {
        passed += part.remaining();
        int surplus = last.position() + part.remaining() - LENGTH;
        if (surplus > 0) {
            release(Math.min(surplus, last.position()));
            int direct = part.remaining() - (LENGTH - last.position());
            if (direct > 0) {
                digest.update(part.slice(part.position(), direct));
                part.position(part.position() + direct);
            }
        }
        last.put(part);
    }

    /** Adds the first {@code count} of the bytes held back to the digest, since they are not the last ones of the file. */
    private void release(int count) {
        digest.update(last.array(), 0, count);
        last.flip().position(count);
        last.compact();
    }

    /** The number of bytes added so far. */
    public long passed() {
        return passed;
    }

    /** Completes the digest, and compares it with the last 32 bytes. */
    public Result end() {
        byte[] computed = digest.digest();
        boolean right = within(passed) && Arrays.equals(computed, last.array());
        return new Result(HexFormat.of().formatHex(computed), right);
    }

    /**
     * @param sha256 of the database in hexadecimal
     * @param right whether the snapshot ends with the same digest
     */
    public record Result(String sha256, boolean right) {}
}
