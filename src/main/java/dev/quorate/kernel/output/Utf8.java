package dev.quorate.kernel.output;

/** Reads UTF-8 as Go does: each byte that does not begin a valid sequence counts as one invalid byte. */
final class Utf8 {

    static final int INVALID = -1;

    private Utf8() {}

    /** The length of {@code bytes} without an incomplete character at the end. */
    static int endOfWhole(byte[] bytes) {
        for (int back = 1; back <= Math.min(3, bytes.length); back++) {
            int one = bytes[bytes.length - back] & 0xff;
            if (one < 0x80 || one >= 0xf8) {
                return bytes.length;
            }
            if (one >= 0xc0) {
                int length = one >= 0xf0 ? 4 : one >= 0xe0 ? 3 : 2;
                return back < length ? bytes.length - back : bytes.length;
            }
        }
        return bytes.length;
    }

    /** The code point that begins at {@code offset}, or {@link #INVALID}. */
    static int decode(byte[] bytes, int offset) {
        int first = bytes[offset] & 0xff;
        if (first < 0x80) {
            return first;
        }
        if (first >= 0xc2 && first <= 0xdf) {
            return sequence(bytes, offset, first & 0x1f, 1, 0x80);
        }
        if (first >= 0xe0 && first <= 0xef) {
            return sequence(bytes, offset, first & 0x0f, 2, 0x800);
        }
        if (first >= 0xf0 && first <= 0xf4) {
            return sequence(bytes, offset, first & 0x07, 3, 0x10000);
        }
        return INVALID;
    }

    private static int sequence(byte[] bytes, int offset, int head, int more, int min) {
        int codePoint = head;
        for (int i = 1; i <= more; i++) {
            if (offset + i >= bytes.length || (bytes[offset + i] & 0xc0) != 0x80) {
                return INVALID;
            }
            codePoint = (codePoint << 6) | (bytes[offset + i] & 0x3f);
        }
        boolean surrogate = codePoint >= 0xd800 && codePoint <= 0xdfff;
        return codePoint < min || codePoint > 0x10ffff || surrogate ? INVALID : codePoint;
    }

    /** How many bytes {@code codePoint}, as returned by {@link #decode}, takes. */
    static int length(int codePoint) {
        if (codePoint < 0x80) {
            return 1;
        }
        if (codePoint < 0x800) {
            return 2;
        }
        return codePoint < 0x10000 ? 3 : 4;
    }
}
