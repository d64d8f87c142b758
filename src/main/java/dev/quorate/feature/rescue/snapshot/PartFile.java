package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Disk;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.job.ProgressMeter;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.TrailingDigest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A snapshot that is being written. The data goes to {@code FILE.part}, which only its owner can read. It is renamed to
 * {@code FILE} when it is complete and on disk, and deleted if anything fails.
 */
final class PartFile implements Maintenance.SnapshotSink, AutoCloseable {

    /** After this many bytes the file is synced in the background, so that little is left to wait for at the end. */
    private static final long SYNC_BYTES = 16 << 20;

    private final Path file;
    private final Path part;
    private final FileChannel channel;
    private TrailingDigest digest = new TrailingDigest();
    private boolean finished;
    private long unsynced;
    private CompletableFuture<Optional<IOException>> sync = CompletableFuture.completedFuture(Optional.empty());
    private final ProgressMeter meter = ProgressMeter.start();

    private PartFile(Path file, Path part, FileChannel channel) {
        this.file = file;
        this.part = part;
        this.channel = channel;
    }

    /** Creates the part file next to {@code file}, and deletes one that an earlier save left behind. */
    static PartFile beside(Path file) {
        if (Files.isDirectory(file)) {
            throw OperatorException.of(ExitCode.IO, file + " is a directory", "specify a file in that directory");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw OperatorException.of(ExitCode.IO, file + " is not a regular file", "specify another file name");
        }
        SnapshotFaults.requireDirectory(file);
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            removeLeftover(part);
            return locked(file, part);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(part, e);
        }
    }

    /**
     * Opens and locks the part file, and deletes it if that fails, for example because waiting for the lock was interrupted.
     */
    private static PartFile locked(Path file, Path part) throws IOException {
        FileChannel channel = PrivateFiles.open(part);
        try {
            channel.lock();
            return new PartFile(file, part, channel);
        } catch (IOException e) {
            channel.close();
            Files.deleteIfExists(part);
            throw e;
        }
    }

    private static void removeLeftover(Path part) throws IOException {
        if (!Files.exists(part)) {
            return;
        }
        try (FileChannel leftover = FileChannel.open(part, StandardOpenOption.WRITE)) {
            if (leftover.tryLock() == null) {
                throw inUse(part);
            }
            Files.deleteIfExists(part);
        } catch (OverlappingFileLockException e) {
            throw inUse(part);
        }
    }

    private static OperatorException inUse(Path part) {
        return OperatorException.of(
                ExitCode.IO,
                part + " is being written by another snapshot save",
                "wait for it to finish, or choose another file name");
    }

    @Override
    public void accept(ByteBuffer bytes, long remaining) throws IOException {
        digest.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
            unsynced += channel.write(bytes);
        }
        if (unsynced >= SYNC_BYTES && sync.isDone()) {
            awaitSync();
            unsynced = 0;
            sync = CompletableFuture.supplyAsync(this::syncFailure, task -> Daemons.start("snapshot sync", task));
        }
        meter.report("download snapshot", size(), size() + remaining);
    }

    private Optional<IOException> syncFailure() {
        try {
            channel.force(false);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    /** Linux reports a failed write to only one sync, so the result of each one counts. */
    private void awaitSync() throws IOException {
        Optional<IOException> failure = sync.join();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Discards what was written, so that the download can start again. */
    void clear() {
        try {
            channel.truncate(0);
            channel.position(0);
            digest = new TrailingDigest();
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(part, e);
        }
    }

    /**
     * Checks that the snapshot is complete, and renames the part file to its final name.
     *
     * @return the SHA-256 of the database in hexadecimal
     */
    String finish(SnapshotReplacement replacement, Consumer<String> note) {
        try {
            TrailingDigest.Result result = digest.end();
            requireWhole(result);
            awaitSync();
            channel.force(true);
            replacement.makeRoom(file, part, note);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            finished = true;
            Disk.flush(file.toAbsolutePath().resolveSibling(""));
            return result.sha256();
        } catch (DamagedException e) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the downloaded data " + e.what(),
                    Hint.repeat("try again")
                            .plus(
                                    ", or ",
                                    "use another endpoint; nothing was saved, and no existing file was changed"));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    private void requireWhole(TrailingDigest.Result result) throws IOException, DamagedException {
        if (!TrailingDigest.within(size())) {
            throw new DamagedException(
                    "is not a complete snapshot: it has " + size() + " bytes and does not end with a SHA-256 checksum");
        }
        if (!result.right()) {
            throw new DamagedException(
                    "was corrupted in transit: its SHA-256 checksum differs from the one that etcd sent");
        }
        try (BoltDatabase database = BoltDatabase.open(part)) {
            if (database.size() + TrailingDigest.LENGTH != size()) {
                throw new DamagedException("has " + size() + " bytes, but its database should have " + database.size());
            }
        }
    }

    Path path() {
        return part;
    }

    /** The number of bytes written so far. */
    long size() {
        return digest.passed();
    }

    /** Deletes the part file, unless it was renamed. */
    @Override
    public void close() {
        try (channel;
                meter) {
            if (!finished) {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(part, e);
        }
    }
}
