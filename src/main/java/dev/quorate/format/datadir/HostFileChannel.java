package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;

/** Reads a file of a host in blocks. Whoever reads on in order gets more of them with each command. */
final class HostFileChannel implements SeekableByteChannel {

    private static final int BLOCK = 1 << 16;
    private static final int MAX_BLOCKS = 64;

    private final Host host;
    private final Path file;
    private final long size;
    private byte[] buffer = new byte[0];
    private long bufferStart;
    private int blocks = 1;
    private long position;
    private boolean open = true;

    HostFileChannel(Host host, Path file, long size) {
        this.host = host;
        this.file = file;
        this.size = size;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (position >= size) {
            return -1;
        }
        if (position < bufferStart || position >= bufferStart + buffer.length) {
            fill();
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

    private void fill() throws IOException {
        boolean goesOn = buffer.length > 0 && position == bufferStart + buffer.length;
        blocks = goesOn ? Math.min(2 * blocks, MAX_BLOCKS) : 1;
        long block = position / BLOCK;
        ShellCommand command = ShellCommand.reads("dd", "if=" + file, "bs=" + BLOCK, "skip=" + block, "count=" + blocks)
                .called("read " + file);
        try {
            buffer = host.run(command).orThrow().output();
            bufferStart = block * BLOCK;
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
