package dev.quorate.backup.snapshot;

import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotUnpacker;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * A snapshot that is ready to be read. If it was compressed or in an archive, it is a temporary copy, which is deleted when this
 * is closed.
 */
public record OpenedSnapshot(SnapshotFile file, Optional<WorkDirectory> copy) implements AutoCloseable {

    /** @throws OperatorException if {@code stored} cannot be unpacked */
    public static OpenedSnapshot of(SnapshotFile stored, StateDirectory stateDirectory) {
        Optional<Packing> format = Packing.of(stored);
        if (format.isEmpty()) {
            return new OpenedSnapshot(stored, Optional.empty());
        }
        WorkDirectory work = WorkDirectory.in(stateDirectory);
        try {
            Path target = work.path().resolve("unpacked.db");
            return new OpenedSnapshot(
                    SnapshotUnpacker.unpack(stored, format.get(), target, SnapshotUnpacker.LIMIT), Optional.of(work));
        } catch (RuntimeException e) {
            work.close();
            throw e;
        }
    }

    /** A temporary copy of {@code stored}. Messages name the original, and the file has the time of the original. */
    public static OpenedSnapshot fetched(SnapshotStorage storage, StoredSnapshot stored, StateDirectory stateDirectory)
            throws InterruptedException {
        WorkDirectory work = WorkDirectory.in(stateDirectory);
        try {
            var fetched = new SnapshotFile(
                    storage.fetch(stored.name(), work.path()), Path.of(storage.location(stored.name())));
            SnapshotFile plain = Packing.of(fetched)
                    .map(format -> SnapshotUnpacker.unpack(
                            fetched, format, work.path().resolve(stored.name() + ".unpacked"), SnapshotUnpacker.LIMIT))
                    .orElse(fetched);
            if (!plain.path().startsWith(work.path())) {
                work.close();
                return new OpenedSnapshot(plain, Optional.empty());
            }
            SnapshotFaults.reading(
                    plain.path(), () -> Files.setLastModifiedTime(plain.path(), FileTime.from(stored.saved())));
            return new OpenedSnapshot(plain, Optional.of(work));
        } catch (RuntimeException | InterruptedException e) {
            work.close();
            throw e;
        }
    }

    @Override
    public void close() {
        copy.ifPresent(WorkDirectory::close);
    }
}
