package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.Host;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What one command has downloaded from the data directories of hosts. Its threads and its inner commands share it.
 *
 * <p>The bytes are in a private temporary file that has no name once it is open, so not even a killed process leaves it behind. Bytes that
 * cannot be stored are downloaded again.
 */
public final class KeptDownloads implements AutoCloseable {

    private static final long MAX_SIZE = 2L << 30;

    /** The disk may be that of a member, or be needed for a snapshot. */
    private static final int SHARE_OF_FREE_SPACE = 4;

    private static final ThreadLocal<@Nullable KeptDownloads> CURRENT = new InheritableThreadLocal<>();

    private final Map<String, Map<Path, HostFileCopy>> copies = new HashMap<>();

    /** Not a channel, which the interruption of one thread would close for all. */
    private @Nullable RandomAccessFile file;

    private long capacity;
    private long size;
    private int commands = 1;

    private KeptDownloads() {}

    /** Keeps the downloads of the calling thread until the result is closed. */
    public static KeptDownloads open() {
        KeptDownloads outer = CURRENT.get();
        KeptDownloads kept = outer != null && outer.join() ? outer : new KeptDownloads();
        CURRENT.set(kept);
        return kept;
    }

    private synchronized boolean join() {
        if (commands == 0) {
            return false;
        }
        commands++;
        return true;
    }

    /** Empty outside a command, and for a file of this machine. */
    static Optional<HostFileCopy> of(Host host, Path path) {
        KeptDownloads kept = CURRENT.get();
        return kept != null && host.isRemote() ? kept.copy(host, path) : Optional.empty();
    }

    /** Two hosts may have one name. That does no harm, because a copy is compared with its file before each use. */
    private synchronized Optional<HostFileCopy> copy(Host host, Path path) {
        if (commands == 0) {
            return Optional.empty();
        }
        Map<Path, HostFileCopy> ofHost = copies.computeIfAbsent(host.name(), _ -> new HashMap<>());
        Optional<HostFileCopy> similar = ofHost.entrySet().stream()
                .filter(other -> isDatabase(path) && isDatabase(other.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.comparingLong(HostFileCopy::size));
        return Optional.of(ofHost.computeIfAbsent(
                path, _ -> similar.map(other -> other.guessFor(path)).orElseGet(() -> new HostFileCopy(this, path))));
    }

    private static boolean isDatabase(Path path) {
        return path.toString().endsWith("db");
    }

    /** Returns the position for {@link #load}; empty if the bytes were not stored. */
    synchronized OptionalLong store(byte[] bytes, int offset, int length) {
        try {
            RandomAccessFile target = file();
            if (size + length > capacity) {
                return OptionalLong.empty();
            }
            target.seek(size);
            target.write(bytes, offset, length);
            size += length;
            return OptionalLong.of(size - length);
        } catch (IOException _) {
            return OptionalLong.empty();
        }
    }

    synchronized Optional<byte[]> load(long position, int length) {
        try {
            byte[] bytes = new byte[length];
            file().seek(position);
            file().readFully(bytes);
            return Optional.of(bytes);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private RandomAccessFile file() throws IOException {
        if (commands == 0) {
            throw new ClosedChannelException();
        }
        if (file == null) {
            Path path = Files.createTempFile("quorate-", ".download");
            try {
                capacity = Math.min(MAX_SIZE, path.toFile().getUsableSpace() / SHARE_OF_FREE_SPACE);
                file = new RandomAccessFile(path.toFile(), "rw");
            } finally {
                Files.delete(path);
            }
        }
        return file;
    }

    @Override
    public synchronized void close() {
        commands--;
        if (commands == 0 && file != null) {
            copies.clear();
            try {
                file.close();
            } catch (IOException _) { // its content is no longer needed
            }
        }
    }
}
