package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.bolt.UnreadableBlocks;
import dev.quorate.format.store.StoredMessage;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;

/**
 * Reads the records of one file of a write-ahead log. etcd allocates 64 MB for a file in advance, so zeros follow the last
 * record.
 */
final class LogFile {

    static final int METADATA = 1;
    static final int ENTRY = 2;
    static final int STATE = 3;
    static final int CHECKSUM = 4;
    static final int SNAPSHOT = 5;

    private static final int FRAME = Long.BYTES;
    static final long LENGTH = 0x00ff_ffff_ffff_ffffL;
    private static final int BUFFER = 1 << 20;

    /** A disk writes at least this many bytes at once. */
    private static final int SECTOR = 512;

    private final InputStream file;
    private final long size;
    private SeededChecksum checksum;
    private long position;
    private int checksumThere;
    private boolean torn;

    /** @param before the checksum at the end of the file before it; 0 if that was not read */
    LogFile(SeekableByteChannel channel, int before) throws IOException {
        checksum = new SeededChecksum(before);
        checksumThere = before;
        file = new BufferedInputStream(UnreadableBlocks.upToFirst(channel), BUFFER);
        size = channel.size();
    }

    /**
     * A record.
     *
     * @param kind etcd's number for what it contains
     */
    record Entry(int kind, StoredMessage content) {}

    /**
     * The next record; empty after the last one.
     *
     * @throws DamagedException if it is damaged otherwise than by a write that did not finish. The next call goes on
     *     after it
     */
    Optional<Entry> next() throws IOException, DamagedException {
        byte[] frame = file.readNBytes(FRAME);
        if (frame.length < FRAME) {
            torn = frame.length > 0;
            return Optional.empty();
        }
        long header = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).getLong();
        if (header == 0) {
            return Optional.empty();
        }
        long length = header & LENGTH;
        int padding = header < 0 ? (int) (header >>> 56) & 7 : 0;
        if (length + padding > size - position - FRAME) {
            return unfinished();
        }
        byte[] record = new byte[(int) length + padding];
        if (file.readNBytes(record, 0, record.length) < record.length) {
            return unfinished();
        }
        return entry(record, (int) length);
    }

    private Optional<Entry> entry(byte[] record, int length) throws DamagedException {
        try {
            Entry read = checked(StoredMessage.of(new Slice(record, 0, length)));
            position += FRAME + record.length;
            checksumThere = checksum.value();
            return Optional.of(read);
        } catch (DamagedException e) {
            if (hasUnwrittenSector(record)) {
                return unfinished();
            }
            position += FRAME + record.length;
            throw e;
        }
    }

    private Optional<Entry> unfinished() {
        torn = true;
        return Optional.empty();
    }

    private Entry checked(StoredMessage record) throws DamagedException {
        int kind = (int) record.number(1);
        int expected = (int) record.number(2);
        Slice content = record.all(3).isEmpty()
                ? new Slice(new byte[0], 0, 0)
                : record.all(3).getLast();
        if (kind == CHECKSUM) {
            boolean continues = checksum.value() == 0 || checksum.value() == expected;
            checksum = new SeededChecksum(expected);
            if (!continues) {
                throw new DamagedException("does not continue from the previous file: a file is missing or incomplete");
            }
        } else {
            checksum.update(content);
            require(expected);
        }
        return new Entry(kind, StoredMessage.of(content));
    }

    /** The next record can be checked in any case, as its checksum continues the one that is stored here. */
    private void require(int expected) throws DamagedException {
        if (checksum.value() != expected) {
            checksum = new SeededChecksum(expected);
            throw new DamagedException("has a record with a wrong checksum at byte " + position);
        }
    }

    /** Whether some sector of the record has only zeros, because the disk had not written it when it stopped. */
    private boolean hasUnwrittenSector(byte[] record) {
        int start = 0;
        while (start < record.length) {
            int room = SECTOR - (int) ((position + FRAME + start) % SECTOR);
            int end = Math.min(record.length, start + room);
            if (isZero(record, start, end)) {
                return true;
            }
            start = end;
        }
        return false;
    }

    private static boolean isZero(byte[] bytes, int start, int end) {
        for (int i = start; i < end; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Where the last complete record ends, in bytes from the start of the file. */
    long position() {
        return position;
    }

    /** The checksum of all records up to {@link #position}. */
    int checksum() {
        return checksumThere;
    }

    /** Whether the last record is incomplete. */
    boolean torn() {
        return torn;
    }
}
