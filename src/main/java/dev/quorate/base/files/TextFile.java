package dev.quorate.base.files;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decodes text files in the forms in which editors, Windows and spreadsheets save them. Values are not read with
 * it, because each of their bytes counts.
 */
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    /** UTF-32 is first, because its byte order mark can begin like that of UTF-16. */
    private static final List<Charset> MARKED = List.of(
            StandardCharsets.UTF_32LE,
            StandardCharsets.UTF_32BE,
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE,
            StandardCharsets.UTF_8);

    /** How many bytes are examined to recognize UTF-16 without a byte order mark. */
    private static final int SAMPLE = 16;

    private TextFile() {}

    /** {@code bytes} in UTF-8, without a byte order mark. Unless they are UTF-16 or UTF-32, no other byte is changed. */
    public static byte[] asUtf8(byte[] bytes) {
        for (Charset charset : MARKED) {
            byte[] mark = BYTE_ORDER_MARK.getBytes(charset);
            if (Arrays.equals(mark, 0, mark.length, bytes, 0, Math.min(mark.length, bytes.length))) {
                return converted(Arrays.copyOfRange(bytes, mark.length, bytes.length), charset);
            }
        }
        if (isUtf16(bytes, 1)) {
            return converted(bytes, StandardCharsets.UTF_16LE);
        }
        return isUtf16(bytes, 0) ? converted(bytes, StandardCharsets.UTF_16BE) : bytes;
    }

    private static byte[] converted(byte[] bytes, Charset charset) {
        return charset.equals(StandardCharsets.UTF_8)
                ? bytes
                : new String(bytes, charset).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether {@code bytes} begin with Latin text in which the byte at {@code high} of each pair is zero. */
    private static boolean isUtf16(byte[] bytes, int high) {
        for (int pair = 0; pair + 1 < Math.min(SAMPLE, bytes.length); pair += 2) {
            if (bytes[pair + high] != 0 || Byte.toUnsignedInt(bytes[pair + 1 - high]) < '\t') {
                return false;
            }
        }
        return bytes.length >= 4 && bytes.length % 2 == 0;
    }

    /** The text of {@code bytes}. Invalid bytes become U+FFFD, so that those in a comment do no harm. */
    public static String decode(byte[] bytes) {
        return withLineFeeds(new String(asUtf8(bytes), StandardCharsets.UTF_8));
    }

    /** Replaces the line ends of a text that has only carriage returns. */
    public static String withLineFeeds(String text) {
        return text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
    }

    /**
     * {@code text} as it looks, without what copying from a web page or a document leaves in it: every kind of space is a plain
     * one, and characters without a width are removed. The numbers of lines do not change.
     */
    public static String withoutInvisible(String text) {
        int ascii = 0;
        while (ascii < text.length() && text.charAt(ascii) < 0x80) {
            ascii++;
        }
        StringBuilder plain = new StringBuilder(text.length()).append(text.substring(0, ascii));
        for (int index = ascii; index < text.length(); index++) {
            char character = text.charAt(index);
            int type = Character.getType(character);
            if (type != Character.FORMAT) {
                plain.append(type == Character.SPACE_SEPARATOR ? ' ' : character);
            }
        }
        return plain.toString();
    }

    /** The number of the first line with a NUL character, which no text has. */
    public static OptionalInt lineWithNul(byte[] bytes) {
        int line = 1;
        for (byte each : asUtf8(bytes)) {
            if (each == 0) {
                return OptionalInt.of(line);
            }
            line += each == '\n' ? 1 : 0;
        }
        return OptionalInt.empty();
    }

    /**
     * Decodes {@code content} as {@link #asUtf8} does, without reading all of it. Invalid bytes become a lone surrogate, which valid text
     * never contains. Closing the reader does not close {@code content}.
     */
    public static Reader reader(InputStream content) throws IOException {
        byte[] start = content.readNBytes(SAMPLE);
        Charset charset = StandardCharsets.UTF_8;
        int skipped = 0;
        for (Charset marked : MARKED.reversed()) {
            byte[] mark = BYTE_ORDER_MARK.getBytes(marked);
            if (Arrays.equals(mark, 0, mark.length, start, 0, Math.min(mark.length, start.length))) {
                charset = marked;
                skipped = mark.length;
            }
        }
        if (skipped == 0 && (isUtf16(start, 1) || isUtf16(start, 0))) {
            charset = isUtf16(start, 1) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
        }
        InputStream rest = new FilterInputStream(content) {
            @Override
            public void close() {}
        };
        return new InputStreamReader(
                new SequenceInputStream(new ByteArrayInputStream(start, skipped, start.length - skipped), rest),
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("\udc80"));
    }
}
