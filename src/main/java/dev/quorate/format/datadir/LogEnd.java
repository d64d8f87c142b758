package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.bolt.UnreadableBlocks;
import dev.quorate.format.store.StoredMessage;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Where a write-ahead log ends.
 *
 * @param file its last file
 * @param position in that file, in bytes
 * @param checksum of all records before it
 */
public record LogEnd(Path file, long position, int checksum) {

    /** Of a log without files. */
    public static final LogEnd NONE = new LogEnd(Path.of(""), 0, 0);

    private static final int CONFIGURATION_CHANGE = 1;
    private static final int LARGEST_STATE = 48;
    private static final int ADD_VOTER = 0;
    private static final int MAX_VARINT_BYTES = 10;

    /**
     * Whether {@code content}, which is that of the file, ends as etcd leaves it: with the zeros that were allocated in advance, after
     * at most one unfinished record. Otherwise, the file was cut off, the next one is missing, or records follow a lost sector.
     */
    boolean isClean(SeekableByteChannel content) throws IOException {
        InputStream rest = Channels.newInputStream(content.position(position));
        byte[] frame = rest.readNBytes(Long.BYTES);
        if (frame.length < Long.BYTES) {
            return false;
        }
        long unfinished = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).getLong() & LogFile.LENGTH;
        long next = position + Long.BYTES + (unfinished + 7 & ~7L);
        if (next > content.size()) {
            return false;
        }
        content.position(next);
        byte[] zeros = new byte[1 << 18];
        byte[] part = new byte[zeros.length];
        for (int read = rest.read(part); read >= 0; read = rest.read(part)) {
            if (!Arrays.equals(part, 0, read, zeros, 0, read)) {
                return false;
            }
        }
        return true;
    }

    /** The highest commit index in the states that {@code content} has after this end; 0 without one. Their checksums cannot be verified. */
    long laterCommit(SeekableByteChannel content) throws IOException {
        InputStream rest = new BufferedInputStream(UnreadableBlocks.upToFirst(content), 1 << 20);
        rest.skipNBytes(position);
        ByteBuffer frame = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        long highest = 0;
        while (rest.readNBytes(frame.array(), 0, Long.BYTES) == Long.BYTES) {
            long length = frame.getLong(0) & LogFile.LENGTH;
            if (length > 0 && length <= LARGEST_STATE) {
                rest.mark(LARGEST_STATE);
                highest = Math.max(highest, commitIn(rest.readNBytes((int) length)));
                rest.reset();
            }
        }
        return highest;
    }

    private static long commitIn(byte[] bytes) {
        try {
            StoredMessage record = StoredMessage.of(new Slice(bytes, 0, bytes.length));
            return record.number(1) == LogFile.STATE
                    ? StoredMessage.of(record.slice(3)).number(3)
                    : 0;
        } catch (DamagedException _) {
            return 0;
        }
    }

    /** A record with this state, followed by the zeros that end a log. */
    byte[] record(long term, long vote, long commitIndex) {
        return terminated(frame(LogFile.STATE, numbers(term, vote, commitIndex), new SeededChecksum(checksum)));
    }

    /**
     * An entry at {@code index} that promotes {@code member}, a state that commits it, and the zeros that end a log. See
     * {@code Entry} and {@code ConfChange} in {@code raftpb/raft.proto}, and etcd's {@code membership.ConfigChangeContext}.
     */
    byte[] promotion(long member, long term, long vote, long index) {
        String context = "{\"id\":%s,\"isPromote\":true}".formatted(Long.toUnsignedString(member));
        byte[] change = message(context.getBytes(StandardCharsets.UTF_8), 0, ADD_VOTER, member);
        SeededChecksum sum = new SeededChecksum(checksum);
        return terminated(
                frame(LogFile.ENTRY, message(change, CONFIGURATION_CHANGE, term, index), sum),
                frame(LogFile.STATE, numbers(term, vote, index), sum));
    }

    static byte[] terminated(byte[]... frames) {
        var bytes = new ByteArrayOutputStream();
        Stream.of(frames).forEach(bytes::writeBytes);
        bytes.writeBytes(new byte[Long.BYTES]);
        return bytes.toByteArray();
    }

    /** A record with its length and padding. Adds {@code content} to {@code sum}. */
    static byte[] frame(int type, byte[] content, SeededChecksum sum) {
        sum.update(new Slice(content, 0, content.length));
        byte[] record = message(content, type, Integer.toUnsignedLong(sum.value()));
        int padding = -record.length & 7;
        long length = record.length | (padding == 0 ? 0 : (0x80L | padding) << 56);
        return ByteBuffer.allocate(Long.BYTES + record.length + padding)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(length)
                .put(record)
                .array();
    }

    /** A protobuf message whose fields are {@code values} and then {@code last}. */
    static byte[] message(byte[] last, long... values) {
        var message = new ByteArrayOutputStream();
        message.writeBytes(numbers(values));
        message.write(values.length + 1 << 3 | 2);
        byte[] length = numbers(last.length);
        message.write(length, 1, length.length - 1); // without its tag
        message.writeBytes(last);
        return message.toByteArray();
    }

    /** A protobuf message whose fields are numbers, from 1 on. */
    static byte[] numbers(long... values) {
        ByteBuffer message = ByteBuffer.allocate(values.length * (1 + MAX_VARINT_BYTES));
        for (int i = 0; i < values.length; i++) {
            message.put((byte) (i + 1 << 3));
            long rest = values[i];
            while ((rest & ~0x7fL) != 0) {
                message.put((byte) (rest & 0x7f | 0x80));
                rest >>>= 7;
            }
            message.put((byte) rest);
        }
        byte[] bytes = new byte[message.position()];
        message.flip().get(bytes);
        return bytes;
    }
}
