package dev.quorate.format.bolt;

import dev.quorate.kernel.output.Quoting;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** A range of bytes within a page. The page is not copied and must not be changed. */
public record Slice(byte[] page, int offset, int length) {

    private static final int SHOWN = 40;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    public void addTo(Checksum checksum) {
        checksum.update(page, offset, length);
    }

    public byte at(int index) {
        return page[offset + index];
    }

    /** The 64-bit FNV-1a hash of the bytes. */
    public long fingerprint() {
        long hash = FNV_BASIS;
        for (int i = offset; i < offset + length; i++) {
            hash = (hash ^ page[i] & 0xff) * FNV_PRIME;
        }
        return hash;
    }

    /** The length and the CRC-32C in one number. For a large value, it is much faster than {@link #fingerprint}. */
    public long lengthAndChecksum() {
        var checksum = new CRC32C();
        addTo(checksum);
        return (long) length << Integer.SIZE | checksum.getValue();
    }

    /** The first eight bytes as a big-endian number. */
    public long number() {
        long number = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            number = number << Byte.SIZE | page[offset + i] & 0xff;
        }
        return number;
    }

    public boolean is(String text) {
        return text().equals(text);
    }

    public String text() {
        return new String(page, offset, length, StandardCharsets.UTF_8);
    }

    /** The text for use in a message, shortened if it is long, and without control characters. */
    String shortText() {
        String shown = Quoting.shown(Arrays.copyOfRange(page, offset, offset + Math.min(length, SHOWN)));
        return length <= SHOWN ? shown : shown + "...";
    }

    int compareTo(Slice other) {
        return Arrays.compareUnsigned(
                page, offset, offset + length, other.page, other.offset, other.offset + other.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Slice slice && compareTo(slice) == 0;
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
