package dev.quorate.format.bolt;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Blocks of a file for which the disk reports an error. The kernel reads whole blocks, so one bad sector costs all of its block. */
public final class UnreadableBlocks {

    public static final int SIZE = 4096;

    /** Zeros could be part of a value, so a copy of such a block begins with this text. */
    private static final byte[] MARK = "\0quorate: this block could not be read\0".getBytes(StandardCharsets.US_ASCII);

    private UnreadableBlocks() {}

    /**
     * Reads some bytes at {@code position}, and returns their number, or -1 at the end of the file.
     *
     * @throws UnreadableBlockException if the block at {@code position} cannot be read
     */
    public static int read(SeekableByteChannel channel, ByteBuffer target, long position) throws IOException {
        if (!(channel instanceof FileChannel file)) {
            return channel.position(position).read(target);
        }
        try {
            return file.read(target, position);
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException _) {
            return readOneBlock(file, target, position); // the fault may be in a later block
        }
    }

    private static int readOneBlock(FileChannel file, ByteBuffer target, long position) throws IOException {
        try {
            int read = file.read(target.slice(target.position(), restOfBlock(target, position)), position);
            target.position(target.position() + Math.max(0, read));
            return read;
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            throw new UnreadableBlockException(position, e);
        }
    }

    private static int restOfBlock(ByteBuffer target, long position) {
        return (int) Math.min(target.remaining(), SIZE - position % SIZE);
    }

    /**
     * Fills {@code target}, which must have only zeros left, up to the end of the file. Marks the blocks that cannot be read, and
     * returns their number.
     *
     * @param start the position in the file of the first byte of the buffer, at the start of a block
     */
    public static int fill(SeekableByteChannel channel, ByteBuffer target, long start) throws IOException {
        int marked = 0;
        for (int read = 0; target.hasRemaining() && read >= 0; ) {
            try {
                read = read(channel, target, start + target.position());
            } catch (UnreadableBlockException _) {
                int end = target.position() + restOfBlock(target, target.position());
                mark(target, target.position() / SIZE * SIZE);
                target.position(end);
                marked++;
            }
        }
        return marked;
    }

    /** The file from its start. All bytes before an unreadable block are returned before that block is reported. */
    public static InputStream upToFirst(SeekableByteChannel channel) {
        return new InputStream() {
            private long position;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = UnreadableBlocks.read(channel, ByteBuffer.wrap(bytes, offset, length), position);
                position += Math.max(0, read);
                return read;
            }

            @Override
            public int read() throws IOException {
                byte[] one = readNBytes(1);
                return one.length == 0 ? -1 : one[0] & 0xff;
            }
        };
    }

    static void mark(ByteBuffer bytes, int blockStart) {
        bytes.put(blockStart, MARK, 0, Math.min(MARK.length, bytes.limit() - blockStart));
    }

    /** Whether a marked block has any of the bytes from {@code start} up to, but not including, {@code end}. */
    static boolean areAmong(byte[] bytes, int start, int end) {
        for (int block = start / SIZE * SIZE; block < end; block += SIZE) {
            int length = Math.min(MARK.length, bytes.length - block);
            if (length > 1 && Arrays.equals(bytes, block, block + length, MARK, 0, length)) {
                return true;
            }
        }
        return false;
    }
}
