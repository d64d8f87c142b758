package dev.quorate.format.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A database page by page, as nobody but an attacker would write it: the metas are right, the rest is up to the test. */
public final class CraftedDatabase {

    public static final int PAGE = TinyDatabase.PAGE;

    private final ByteBuffer file;

    /** @param pages the two metas included; the root is page 2 */
    public CraftedDatabase(int pages) {
        file = ByteBuffer.allocate(pages * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        file.put(Arrays.copyOf(TinyDatabase.database(), 2 * PAGE));
        for (int page = 0; page < 2; page++) {
            TinyDatabase.meta(file, page, 7 + page, 2, pages);
        }
    }

    public ByteBuffer buffer() {
        return file;
    }

    public byte[] bytes() {
        return file.array();
    }

    byte[] snapshot() {
        return TinyDatabase.withDigest(bytes());
    }

    /** A page that leads to {@code children}, under the keys 0, 1, 2 and so on. */
    public CraftedDatabase branch(int page, int... children) {
        int start = page * PAGE;
        header(page, 1, children.length, 0);
        int data = start + 16 + children.length * 16;
        for (int index = 0; index < children.length; index++) {
            int element = start + 16 + index * 16;
            file.putInt(element, data + index - element).putInt(element + 4, 1).putLong(element + 8, children[index]);
            file.put(data + index, (byte) index);
        }
        return this;
    }

    /** The root, with one bucket of which page 3 is the root. */
    public CraftedDatabase bucketOnPageThree() {
        TinyDatabase.leaf(file, 2, 1, new byte[][] {
            "key".getBytes(StandardCharsets.UTF_8),
            ByteBuffer.allocate(16)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(3)
                    .putLong(0)
                    .array()
        });
        return this;
    }

    /** A leaf of {@code count} keys, each with all the rest of its pages as its value. */
    public CraftedDatabase overlappingLeaf(int page, int count, int overflow) {
        int start = page * PAGE;
        int end = start + (overflow + 1) * PAGE;
        header(page, 2, count, overflow);
        int data = start + 16 + count * 16;
        for (int index = 0; index < count; index++) {
            int element = start + 16 + index * 16;
            int key = data + index * 17;
            file.putInt(element, 0)
                    .putInt(element + 4, key - element)
                    .putInt(element + 8, 17)
                    .putInt(element + 12, end - key - 17);
            file.order(ByteOrder.BIG_ENDIAN).putLong(key, index + 1).order(ByteOrder.LITTLE_ENDIAN);
        }
        return this;
    }

    /** In page 2, buckets within buckets within their entry: each level holds the next one twice. */
    public CraftedDatabase nestedTwice(int levels) {
        header(2, 2, 1, 0);
        int start = 2 * PAGE;
        int at = start + 32;
        file.putInt(start + 16, 1).putInt(start + 20, 16).putInt(start + 24, 1).putInt(start + 28, 3 * PAGE - at - 1);
        file.put(at, (byte) 1);
        at++;
        for (int level = 0; level < levels && at + 100 < 3 * PAGE; level++) {
            int inner = at + 16;
            int next = inner + 16 + 32 + 1;
            file.putLong(at, 0).putShort(inner + 8, (short) 2).putShort(inner + 10, (short) 2);
            for (int index = 0; index < 2; index++) {
                int element = inner + 16 + index * 16;
                file.putInt(element, 1)
                        .putInt(element + 4, next - index - element)
                        .putInt(element + 8, index);
                // The last bucket is empty, so it has only its headers.
                boolean last = level == levels - 1 || next + 100 >= 3 * PAGE;
                file.putInt(element + 12, last ? 32 : 3 * PAGE - next - 1);
            }
            at = next;
        }
        file.putLong(at, 0).putShort(at + 16 + 8, (short) 2);
        return this;
    }

    public CraftedDatabase header(int page, int kind, int count, int overflow) {
        int start = page * PAGE;
        file.putLong(start, page).putShort(start + 8, (short) kind).putShort(start + 10, (short) count);
        file.putInt(start + 12, overflow);
        return this;
    }
}
