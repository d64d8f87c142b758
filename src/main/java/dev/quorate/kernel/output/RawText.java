package dev.quorate.kernel.output;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Text that can hold any bytes. Each byte that is not UTF-8 is represented by a lone surrogate, U+DC80 to U+DCFF (Python's
 * {@code surrogateescape}). The words of a line are such text, from where they are read until they become keys.
 */
public final class RawText {

    private static final int FIRST_BYTE = 0xdc80;
    private static final int LAST_BYTE = 0xdcff;

    private RawText() {}

    public static String of(byte[] bytes) {
        var text = new StringBuilder(bytes.length);
        int offset = 0;
        while (offset < bytes.length) {
            int codePoint = Utf8.decode(bytes, offset);
            if (codePoint == Utf8.INVALID) {
                text.append(ofByte(bytes[offset]));
                offset++;
            } else {
                text.appendCodePoint(codePoint);
                offset += Utf8.length(codePoint);
            }
        }
        return text.toString();
    }

    /** Whether {@code text} consists of characters only, without surrogates for other bytes. */
    public static boolean isUnicode(String text) {
        return text.codePoints().noneMatch(RawText::isSurrogate);
    }

    /** The surrogate for {@code one}, a byte that is not ASCII and not part of a character. */
    public static char ofByte(int one) {
        return (char) (0xdc00 + (one & 0xff));
    }

    /** The bytes of {@code text}. A lone surrogate that does not stand for a byte is written as three bytes. */
    public static byte[] bytes(String text) {
        if (!hasLoneSurrogate(text)) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        var bytes = new ByteArrayOutputStream(text.length() * 2);
        text.codePoints().forEach(codePoint -> write(codePoint, bytes));
        return bytes.toByteArray();
    }

    /** The normal form of all texts with the same bytes: only bytes that are not UTF-8 are represented one by one. */
    public static String normal(String text) {
        return hasLoneSurrogate(text) ? of(bytes(text)) : text;
    }

    private static boolean hasLoneSurrogate(String text) {
        int index = 0;
        while (index < text.length() && text.charAt(index) < Character.MIN_SURROGATE) {
            index++;
        }
        while (index < text.length() && !isSurrogate(text.codePointAt(index))) {
            index += Character.charCount(text.codePointAt(index));
        }
        return index < text.length();
    }

    private static void write(int codePoint, ByteArrayOutputStream bytes) {
        if (standsForByte(codePoint)) {
            bytes.write(codePoint - 0xdc00);
        } else if (isSurrogate(codePoint)) {
            bytes.write(0xe0 | codePoint >> 12);
            bytes.write(0x80 | codePoint >> 6 & 0x3f);
            bytes.write(0x80 | codePoint & 0x3f);
        } else {
            bytes.writeBytes(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
        }
    }

    static boolean standsForByte(int codePoint) {
        return codePoint >= FIRST_BYTE && codePoint <= LAST_BYTE;
    }

    static boolean isSurrogate(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }
}
