package dev.quorate.format.bolt;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A page with its overflow pages, or the inline page of a small bucket, which is stored in the bucket's entry.
 *
 * @param start where it begins within {@code bytes}
 */
public record Page(byte[] bytes, int start) {

    public static final int HEADER = 16;
    public static final int ELEMENT = 16;
    public static final int BRANCH = 1;
    public static final int LEAF = 2;
    static final int FREELIST = 16;

    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int BUCKET = 1;

    /** One entry of a leaf. */
    public record Entry(Slice key, Slice value, boolean bucket) {}

    public long id() {
        return longAt(start);
    }

    public int kind() {
        return shortAt(start + 8);
    }

    public int count() {
        return shortAt(start + 10);
    }

    /** Whether it is a branch or a leaf with this ID. */
    boolean isTreePage(long id) {
        return id() == id && (kind() == LEAF || kind() == BRANCH);
    }

    /** The number of overflow pages. */
    public long overflow() {
        return Integer.toUnsignedLong(intAt(start + 12));
    }

    /** Whether the headers of its elements fit into the page. */
    public boolean holdsItsElements() {
        return start + HEADER + (long) count() * ELEMENT <= bytes.length;
    }

    /**
     * The number of elements that the first one implies: bbolt writes the first key right after the last element, and zeros after the
     * header of an empty page. Not for an empty inline page.
     */
    int impliedCount() {
        return start + HEADER + ELEMENT > bytes.length ? 0 : intAt(element(0) + (kind() == BRANCH ? 0 : 4)) / ELEMENT;
    }

    /** Entry {@code index} of a leaf. @throws IndexOutOfBoundsException if it does not lie within the page */
    public Entry entry(int index) {
        int element = element(index);
        Slice key = slice(element + Integer.toUnsignedLong(intAt(element + 4)), intAt(element + 8));
        Slice value = slice((long) key.offset() + key.length(), intAt(element + 12));
        return new Entry(key, value, (intAt(element) & BUCKET) != 0);
    }

    /**
     * The first key below child {@code index} of a branch. @throws IndexOutOfBoundsException if it does not lie within the
     * page
     */
    public Slice childKey(int index) {
        int element = element(index);
        return slice(element + Integer.toUnsignedLong(intAt(element)), intAt(element + 4));
    }

    /** The page of child {@code index} of a branch. */
    public long child(int index) {
        return longAt(element(index) + 8);
    }

    /** The IDs in a freelist page. If there are too many for the page header to count, the first element has their number. */
    long[] freePages() {
        int first = start + HEADER;
        long count = count();
        if (count == 0xffff) {
            count = longAt(first);
            first += Long.BYTES;
        }
        if (count < 0 || count > (bytes.length - first) / Long.BYTES) {
            throw new IndexOutOfBoundsException("a freelist of " + count + " pages");
        }
        long[] pages = new long[(int) count];
        for (int i = 0; i < pages.length; i++) {
            pages[i] = longAt(first + i * Long.BYTES);
        }
        return pages;
    }

    private int element(int index) {
        return start + HEADER + index * ELEMENT;
    }

    private Slice slice(long offset, int length) {
        if (length < 0 || offset > bytes.length - (long) length) {
            throw new IndexOutOfBoundsException("an entry past the end of its page");
        }
        return new Slice(bytes, (int) offset, length);
    }

    private int shortAt(int offset) {
        return Short.toUnsignedInt((short) SHORTS.get(bytes, offset));
    }

    private int intAt(int offset) {
        return (int) INTS.get(bytes, offset);
    }

    private long longAt(int offset) {
        return (long) LONGS.get(bytes, offset);
    }
}
