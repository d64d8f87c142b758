package dev.quorate.adapter.etcd;

import dev.quorate.kernel.output.RawText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable byte sequence: a key or a value. Sorted as etcd sorts keys, by unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {

    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /** The bytes of {@code word}, in which {@link RawText} encodes any bytes that are not UTF-8. */
    public static Bytes of(String word) {
        return new Bytes(RawText.bytes(word));
    }

    public static Bytes of(byte[] content) {
        return new Bytes(content.clone());
    }

    /** Wraps the array without copying it; the caller must not change it afterwards. */
    public static Bytes wrap(byte[] content) {
        return new Bytes(content);
    }

    public byte[] toArray() {
        return content.clone();
    }

    /** The internal array, not a copy; callers must not change it. */
    public byte[] unsafeArray() {
        return content;
    }

    public int length() {
        return content.length;
    }

    public boolean isEmpty() {
        return content.length == 0;
    }

    public boolean startsWith(Bytes prefix) {
        return length() >= prefix.length()
                && Arrays.equals(content, 0, prefix.length(), prefix.content, 0, prefix.length());
    }

    /** The word from which {@link #of(String)} returns these bytes, whether they are UTF-8 or not. */
    public String word() {
        return RawText.of(content);
    }

    /** The bytes decoded as UTF-8; invalid sequences become U+FFFD. */
    public String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    @Override
    public String toString() {
        return text();
    }
}
