package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.format.bolt.UnreadableBlocks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads a file of a host in blocks. Whoever reads on in order gets more of them with each command. */
public final class HostFileChannel implements SeekableByteChannel {

    static final int BLOCK = 1 << 16;

    /** Just below 8 MiB, so that the buffer for the reply does not double once more. */
    static final int MAX_BLOCKS = 120;

    private static final int WORTH_A_COMMAND = 1 << 20;
    private static final int RECENT_BLOCKS = 64;
    static final Duration MAX_DOWNLOAD_TIME = Duration.ofMinutes(2);
    private static final Pattern COUNTS = Pattern.compile("(?m)(^| )\\d+\\+\\d+( |$)");

    /** Its arguments are the words of a command. */
    public static final ShellScript COMPRESSED = ShellScript.file("read-compressed", "read a file");

    private final long size;
    private final Ranges ranges;
    private final Runnable onClose;

    /** Reads one of the {@link UnreadableBlocks}' size, where {@link #ranges} has returned too little. */
    private final SingleBlocks singleBlocks;

    /** Single blocks by their start, because the pages of a tree are read in no order, and some more than once. */
    private final LinkedHashMap<Long, byte[]> recent = new LinkedHashMap<>();

    private byte[] buffer = new byte[0];
    private long bufferStart;
    private int blocks = 1;
    private long position;
    private boolean open = true;

    /** Returns a part of the file, or its first blocks. Both numbers are multiples of 64 KiB. */
    @FunctionalInterface
    public interface Ranges {
        byte[] read(long start, int length) throws InterruptedException;
    }

    @FunctionalInterface
    private interface SingleBlocks {
        byte[] read(long start) throws UnreadableBlockException, InterruptedException;
    }

    public HostFileChannel(long size, Ranges ranges) {
        this(size, ranges, _ -> new byte[0], () -> {});
    }

    private HostFileChannel(long size, Ranges ranges, SingleBlocks singleBlocks, Runnable onClose) {
        this.onClose = onClose;
        this.size = size;
        this.ranges = ranges;
        this.singleBlocks = singleBlocks;
    }

    /** Opens {@code file} as it is now, and uses the {@link KeptDownloads}. The calling thread must close the result. */
    public static HostFileChannel open(Host host, Path file) throws NoSuchFileException, InterruptedException {
        Optional<HostFileChannel> compared = kept(host, file);
        if (compared.isPresent()) {
            return compared.get();
        }
        FileFacts facts = host.files()
                .stat(file)
                .filter(FileFacts::isFile)
                .orElseThrow(() -> new NoSuchFileException(file.toString()));
        return of(host, file, facts.size());
    }

    /** Like {@link #open(Host, Path)}, for a file that is known to exist. */
    public static HostFileChannel open(Host host, Path file, long size) throws InterruptedException {
        return kept(host, file).orElseGet(() -> of(host, file, size));
    }

    private static Optional<HostFileChannel> kept(Host host, Path file) throws InterruptedException {
        Optional<HostFileCopy> copy = KeptDownloads.of(host, file);
        return copy.isPresent() ? copy.get().open(host) : Optional.empty();
    }

    /** Announces that the first {@code length} bytes of an {@linkplain #open open} file will all be read, in any order. */
    public static void readAhead(Host host, Path file, long length) {
        KeptDownloads.of(host, file).ifPresent(copy -> copy.readAhead(length));
    }

    /** Writes the beginning of {@code file}, as far as this command has downloaded it already. Returns the number of bytes. */
    public static long copyKept(Host host, Path file, OutputStream target) throws IOException, InterruptedException {
        Optional<HostFileCopy> copy = KeptDownloads.of(host, file).filter(found -> found.size() > WORTH_A_COMMAND);
        Optional<HostFileChannel> compared = copy.isPresent() ? copy.get().open(host) : Optional.empty();
        if (compared.isEmpty()) {
            return 0;
        }
        try (HostFileChannel channel = compared.get()) {
            long end = copy.orElseThrow().firstGap();
            ByteBuffer block = ByteBuffer.allocate(BLOCK);
            while (channel.position() < end && channel.read(block.clear()) > 0) {
                target.write(block.array(), 0, block.position());
            }
            return channel.position();
        }
    }

    /** For a file that is read only once. */
    public static HostFileChannel of(Host host, Path file, long size) {
        return of(host, file, size, (start, length) -> download(host, file, start, length), () -> {});
    }

    static HostFileChannel of(Host host, Path file, long size, Ranges ranges, Runnable onClose) {
        return new HostFileChannel(size, ranges, start -> readBlock(host, file, start), onClose);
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
        CommandResult result = host.run(ShellCommand.reads("dd", operands)
                .called("read " + file)
                .within(MAX_DOWNLOAD_TIME)
                .unremembered());
        boolean opened = COUNTS.matcher(result.errorText()).find();
        return opened ? result : result.orThrow();
    }

    /** If compression fails, as without gzip, the plain command shows whether the file can be read. */
    static byte[] download(Host host, Path file, long start, int length) throws InterruptedException {
        Object[] operands = {"if=" + file, "bs=" + BLOCK, "skip=" + start / BLOCK, "count=" + length / BLOCK};
        if (host.isDistant()) {
            CommandResult compressed = host.run(COMPRESSED
                    .reads(ShellCommand.reads("dd", operands).words().toArray())
                    .within(MAX_DOWNLOAD_TIME)
                    .unremembered());
            Optional<byte[]> plain = compressed.succeeded() ? decompressed(compressed.output()) : Optional.empty();
            if (plain.isPresent()) {
                return plain.get();
            }
        }
        return dd(host, file, operands).output();
    }

    /** Empty unless {@code bytes} are the output of gzip, which ends with the length of its input. */
    static Optional<byte[]> decompressed(byte[] bytes) {
        try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(bytes), BLOCK)) {
            int length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - Integer.BYTES);
            byte[] content = new byte[Math.clamp(length, 0, MAX_BLOCKS * BLOCK)];
            boolean whole = plain.readNBytes(content, 0, content.length) == length && plain.read() < 0;
            return whole ? Optional.of(content) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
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
        if (open) {
            open = false;
            onClose.run();
        }
    }
}
