package dev.quorate.base.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** Decodes text files: in UTF-8, or as their byte order mark says. Values are not read with it, because each of their bytes counts. */
public final class TextFile {

    private TextFile() {}

    private static BOMInputStream withoutMark(InputStream content) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(CloseShieldInputStream.wrap(content))
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
    }

    private static Charset charset(BOMInputStream content) throws IOException {
        return content.hasBOM() ? Charset.forName(content.getBOMCharsetName()) : StandardCharsets.UTF_8;
    }

    /** {@code bytes} in UTF-8, without a byte order mark. Unless they are UTF-16 or UTF-32, no other byte is changed. */
    public static byte[] asUtf8(byte[] bytes) {
        try (BOMInputStream content = withoutMark(new ByteArrayInputStream(bytes))) {
            Charset charset = charset(content);
            byte[] rest = content.readAllBytes();
            return charset.equals(StandardCharsets.UTF_8)
                    ? rest
                    : new String(rest, charset).getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text of {@code bytes}. Invalid bytes become U+FFFD, so that those in a comment do no harm. */
    public static String decode(byte[] bytes) {
        return new String(asUtf8(bytes), StandardCharsets.UTF_8);
    }

    /** {@code text} as it looks: every kind of space is a plain one, and characters without a width are removed. */
    public static String withoutInvisible(String text) {
        return text.replaceAll("\\p{Cf}", "").replaceAll("[\\p{Zs}&&[^ ]]", " ");
    }

    /** The number of the first line with a NUL character, which no text has. */
    public static OptionalInt lineWithNul(byte[] bytes) {
        String text = decode(bytes);
        int index = text.indexOf(0);
        return index < 0
                ? OptionalInt.empty()
                : OptionalInt.of((int) text.substring(0, index + 1).lines().count());
    }

    /**
     * Decodes {@code content} without reading all of it. Invalid bytes become a lone surrogate, which valid text never contains.
     * Closing the reader does not close {@code content}.
     */
    public static Reader reader(InputStream content) throws IOException {
        BOMInputStream rest = withoutMark(content);
        return new InputStreamReader(
                rest,
                charset(rest)
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith("\udc80"));
    }
}
