package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.format.bolt.UnreadableBlocks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads a file of a host in blocks. Whoever reads on in order gets more of them with each command. */
public final class HostFileChannel implements SeekableByteChannel {

    private static final int BLOCK = 1 << 16;
    private static final int MAX_BLOCKS = 64;
    private static final int RECENT_BLOCKS = 64;
    private static final Pattern COUNTS = Pattern.compile("(?m)(^| )\\d+\\+\\d+( |$)");
    private static final ShellScript COMPRESSED = ShellScript.file("read-compressed", "read a file");

    private final long size;
    private final Ranges ranges;

    /** Reads one of the {@link UnreadableBlocks}' size, where {@link #ranges} has returned too little. */
    private final SingleBlocks singleBlocks;

    /** Single blocks by their start, because the pages of a tree are read in no order, and some more than once. */
    private final LinkedHashMap<Long, byte[]> recent = new LinkedHashMap<>();

    private byte[] buffer = new byte[0];
    private long bufferStart;
    private int blocks = 1;
    private long position;
    private boolean open = true;

    /** Returns a part of the file. Both numbers are multiples of 64 KiB. */
    @FunctionalInterface
    public interface Ranges {
        byte[] read(long start, int length) throws InterruptedException;
    }

    @FunctionalInterface
    private interface SingleBlocks {
        byte[] read(long start) throws UnreadableBlockException, InterruptedException;
    }

    public HostFileChannel(long size, Ranges ranges) {
        this(size, ranges, _ -> new byte[0]);
    }

    private HostFileChannel(long size, Ranges ranges, SingleBlocks singleBlocks) {
        this.size = size;
        this.ranges = ranges;
        this.singleBlocks = singleBlocks;
    }

    public static HostFileChannel of(Host host, Path file, long size) {
        return new HostFileChannel(
                size,
                (start, length) -> read(
                        host, file, "if=" + file, "bs=" + BLOCK, "skip=" + start / BLOCK, "count=" + length / BLOCK),
                start -> readBlock(host, file, start));
    }

    private static byte[] readBlock(Host host, Path file, long start)
            throws UnreadableBlockException, InterruptedException {
        int block = UnreadableBlocks.SIZE;
        CommandResult result = dd(host, file, "if=" + file, "bs=" + block, "skip=" + start / block, "count=1");
        if (!result.succeeded()) {
            throw new UnreadableBlockException(start, null);
        }
        return result.output();
    }

    /** Fails unless dd could open the file. It then reports its counts of blocks, in any language, even after an error of the disk. */
    private static CommandResult dd(Host host, Path file, Object... operands) throws InterruptedException {
        CommandResult result = host.run(ShellCommand.reads("dd", operands).called("read " + file));
        boolean opened = COUNTS.matcher(result.errorText()).find();
        return opened ? result : result.orThrow();
    }

    /** If compression fails, as without gzip, the plain command shows whether the file can be read. */
    private static byte[] read(Host host, Path file, Object... operands) throws InterruptedException {
        if (host.isDistant()) {
            CommandResult compressed = host.run(COMPRESSED.reads(operands));
            if (compressed.succeeded()) {
                try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(compressed.output()), BLOCK)) {
                    return plain.readNBytes(MAX_BLOCKS * BLOCK);
                } catch (IOException _) { // read again below
                }
            }
        }
        return dd(host, file, operands).output();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (position >= size) {
            return -1;
        }
        if (position < bufferStart || position >= bufferStart + buffer.length) {
            fill(target.remaining());
        }
        int offset = (int) (position - bufferStart);
        int length = Math.min(target.remaining(), buffer.length - offset);
        if (length <= 0) {
            return target.hasRemaining() ? -1 : 0;
        }
        target.put(buffer, offset, length);
        position += length;
        return length;
    }

    private void fill(int wanted) throws IOException {
        boolean goesOn = buffer.length > 0 && position == bufferStart + buffer.length;
        blocks = Math.min(Math.max(goesOn ? 2 * blocks : 1, Math.ceilDiv(wanted, BLOCK)), MAX_BLOCKS);
        long start = position / BLOCK * BLOCK;
        try {
            byte[] known = recent.get(start);
            buffer = known != null ? known : ranges.read(start, blocks * BLOCK);
            bufferStart = start;
            if (blocks == 1) {
                recent.put(start, buffer);
            }
            if (recent.size() > RECENT_BLOCKS) {
                recent.pollFirstEntry();
            }
            if (position >= start + buffer.length) {
                long blockStart = position - position % UnreadableBlocks.SIZE;
                buffer = singleBlocks.read(blockStart);
                bufferStart = blockStart;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        }
    }

    @Override
    public int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long newSize) {
        throw new NonWritableChannelException();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
    }
}
