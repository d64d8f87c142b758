package dev.quorate.format.snapshot;

import dev.quorate.kernel.output.ProtobufMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** The smallest database there is, written by hand after bbolt's format: pages of 512 bytes, a bucket, a few entries. */
public final class TinyDatabase {

    public static final int PAGE = 512;

    private static final int PAGES = 4;

    private TinyDatabase() {}

    /** With its SHA-256 behind it, as etcd sends it. */
    public static byte[] snapshot() {
        return withDigest(database());
    }

    /** A root bucket on page 2, the bucket {@code key} on page 3 with revisions 1 and 2. */
    public static byte[] database() {
        ByteBuffer file = ByteBuffer.allocate(PAGES * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        meta(file, 0, 8);
        meta(file, 1, 7);
        leaf(file, 2, 1, new byte[][] {text("key"), bucket(3)});
        leaf(file, 3, 0, new byte[][] {revision(1), put("a", 1, 1, 1), revision(2), put("b", 2, 2, 1)});
        return file.array();
    }

    /**
     * The database of a member: revisions 1 and {@code revision}, at which it is compacted, and the index of the last raft log entry that was applied.
     */
    public static byte[] member(long revision, long consistentIndex) {
        ByteBuffer file = ByteBuffer.allocate(5 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        meta(file, 0, 8, 2, 5);
        meta(file, 1, 7, 2, 5);
        leaf(file, 2, 1, new byte[][] {text("key"), bucket(3), text("meta"), bucket(4)});
        leaf(file, 3, 0, new byte[][] {
            revision(1), put("a", 1, 1, 1), revision(revision), put("b", revision, revision, 1)
        });
        byte[] index = ByteBuffer.allocate(Long.BYTES).putLong(consistentIndex).array();
        leaf(file, 4, 0, new byte[][] {text("consistent_index"), index, text("finishedCompactRev"), revision(revision)
        });
        return file.array();
    }

    /** A database with one change for each word: a key to put, or to delete if the word begins with a minus. */
    public static byte[] withChanges(String... changes) {
        ByteBuffer file = ByteBuffer.wrap(database()).order(ByteOrder.LITTLE_ENDIAN);
        byte[][] entries = new byte[2 * changes.length][];
        Map<String, long[]> states = new HashMap<>();
        for (int i = 0; i < changes.length; i++) {
            String key = changes[i].replaceFirst("^-", "");
            entries[2 * i] = key.equals(changes[i])
                    ? revision(i + 1)
                    : ByteBuffer.allocate(18)
                            .put(revision(i + 1))
                            .put((byte) 't')
                            .array();
            if (key.equals(changes[i])) {
                long[] state = states.computeIfAbsent(key, _ -> new long[2]);
                state[0] = state[0] == 0 ? i + 1 : state[0];
                entries[2 * i + 1] = put(key, state[0], i + 1, ++state[1]);
            } else {
                states.remove(key);
                entries[2 * i + 1] = put(key, 0, 0, 0);
            }
        }
        leaf(file, 3, 0, entries);
        return file.array();
    }

    /** The entry of a bucket whose root is {@code page}. */
    private static byte[] bucket(long page) {
        return ByteBuffer.allocate(16)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(page)
                .putLong(0)
                .array();
    }

    /** Bytes of the right length with the right digest, that are no database. */
    public static byte[] garbage() {
        byte[] bytes = new byte[PAGES * PAGE];
        new Random(2).nextBytes(bytes);
        return withDigest(bytes);
    }

    public static byte[] withDigest(byte[] bytes) {
        byte[] all = Arrays.copyOf(bytes, bytes.length + 32);
        try {
            System.arraycopy(MessageDigest.getInstance("SHA-256").digest(bytes), 0, all, bytes.length, 32);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        return all;
    }

    private static void meta(ByteBuffer file, int page, long transaction) {
        meta(file, page, transaction, 2, PAGES);
    }

    public static void meta(ByteBuffer file, int page, long transaction, long root, long pages) {
        meta(file, page, new long[] {root, -1, pages, transaction});
    }

    /** @param fields root, freelist, pages, transaction */
    public static void meta(ByteBuffer file, int page, long[] fields) {
        int start = page * PAGE;
        file.putLong(start, page).putShort(start + 8, (short) 4);
        int meta = start + 16;
        file.putInt(meta, 0xED0CDAED).putInt(meta + 4, 2).putInt(meta + 8, PAGE);
        file.putLong(meta + 16, fields[0])
                .putLong(meta + 32, fields[1])
                .putLong(meta + 40, fields[2])
                .putLong(meta + 48, fields[3]);
        long checksum = 0xcbf29ce484222325L;
        for (int i = meta; i < meta + 56; i++) {
            checksum = (checksum ^ file.get(i) & 0xff) * 0x100000001b3L;
        }
        file.putLong(meta + 56, checksum);
    }

    static void leaf(ByteBuffer file, int page, int flags, byte[][] keysAndValues) {
        int start = page * PAGE;
        int count = keysAndValues.length / 2;
        file.putLong(start, page).putShort(start + 8, (short) 2).putShort(start + 10, (short) count);
        int data = start + 16 + count * 16;
        for (int i = 0; i < count; i++) {
            int element = start + 16 + i * 16;
            byte[] key = keysAndValues[2 * i];
            byte[] value = keysAndValues[2 * i + 1];
            file.putInt(element, flags).putInt(element + 4, data - element);
            file.putInt(element + 8, key.length).putInt(element + 12, value.length);
            file.put(data, key).put(data + key.length, value);
            data += key.length + value.length;
        }
    }

    private static byte[] put(String key, long created, long modified, long version) {
        return new ProtobufMessage()
                .bytes(1, text(key))
                .number(2, created)
                .number(3, modified)
                .number(4, version)
                .toArray();
    }

    private static byte[] revision(long main) {
        return ByteBuffer.allocate(17).putLong(main).put((byte) '_').array();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
