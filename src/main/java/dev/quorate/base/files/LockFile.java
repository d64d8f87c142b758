package dev.quorate.base.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Keeps other processes and threads from doing the same work at the same time. The kernel releases the lock when the process
 * that holds it ends, for whatever reason. The content of the file only says who holds the lock.
 */
public final class LockFile implements AutoCloseable {

    /** A process loses its lock when it closes any descriptor of the file, so only one thread at a time may open it. */
    private static final Map<Path, Claim> CLAIMS = new ConcurrentHashMap<>();

    private final Path file;
    private final FileChannel channel;
    private final Claim claim;

    /** The right to open a file within this process. */
    private static final class Claim {
        final Semaphore free = new Semaphore(1);
        volatile String holder = "";

        /** When this process last cleared the file. */
        volatile @Nullable FileTime cleared;
    }

    private LockFile(Path file, FileChannel channel, Claim claim) {
        this.file = file;
        this.channel = channel;
        this.claim = claim;
    }

    /** Takes the lock; empty if it is already held. Creates the file and its directory if needed. */
    public static Optional<LockFile> tryTake(Path file) throws IOException {
        Claim claim = claim(file);
        synchronized (claim) {
            return claim.free.tryAcquire() ? lock(file, claim, false) : Optional.empty();
        }
    }

    /** Waits until nobody else holds the lock, and takes it. The caller must not hold it already. */
    public static LockFile take(Path file) throws IOException {
        Claim claim = claim(file);
        try {
            claim.free.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FileLockInterruptionException();
        }
        return lock(file, claim, true).orElseThrow();
    }

    private static Claim claim(Path file) throws IOException {
        return CLAIMS.computeIfAbsent(file.toFile().getCanonicalFile().toPath(), _ -> new Claim());
    }

    private static Optional<LockFile> lock(Path file, Claim claim, boolean wait) throws IOException {
        FileChannel channel = null;
        boolean taken = false;
        try {
            PrivateFiles.create(file);
            channel = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            taken = (wait ? channel.lock() : channel.tryLock()) != null;
            return taken ? Optional.of(new LockFile(file, channel, claim)) : Optional.empty();
        } catch (OverlappingFileLockException e) {
            return Optional.empty();
        } finally {
            if (!taken) {
                release(channel, claim);
            }
        }
    }

    private static void release(@Nullable FileChannel channel, Claim claim) throws IOException {
        try (channel) {
            claim.holder = "";
        } finally {
            claim.free.release();
        }
    }

    /** The holder of the lock, as written by {@link #sign}; empty if nothing has been written yet. */
    public static String holder(Path file) throws IOException {
        Claim claim = claim(file);
        synchronized (claim) {
            if (!claim.free.tryAcquire()) {
                return claim.holder;
            }
            try {
                return Files.readString(file).strip();
            } catch (NoSuchFileException e) {
                return "";
            } finally {
                claim.free.release();
            }
        }
    }

    /** Whether the last holder that has signed may have been another process. Belongs before {@link #sign}. */
    public boolean followsAnotherProcess() throws IOException {
        return !Files.getLastModifiedTime(file).equals(claim.cleared);
    }

    /** Writes to the file who holds the lock. */
    public void sign(String holder) throws IOException {
        claim.holder = holder;
        channel.truncate(0);
        channel.write(ByteBuffer.wrap((holder + "\n").getBytes(StandardCharsets.UTF_8)), 0);
    }

    @Override
    public void close() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            channel.truncate(0);
            claim.cleared = Files.getLastModifiedTime(file);
        } catch (ClosedChannelException | NoSuchFileException e) {
            // An interruption has closed the channel, which also released the lock, or the holder has deleted the
            // directory.
            return;
        } finally {
            release(channel, claim);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
