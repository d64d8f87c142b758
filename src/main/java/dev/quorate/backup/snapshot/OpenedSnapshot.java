package dev.quorate.backup.snapshot;

import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotUnpacker;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A snapshot that is ready to be read. If it was compressed or in an archive, it is a temporary copy, which is deleted when this
 * is closed.
 */
public record OpenedSnapshot(SnapshotFile file, Optional<WorkDirectory> copy) implements AutoCloseable {

    /** @throws OperatorException if {@code stored} cannot be unpacked */
    public static OpenedSnapshot of(SnapshotFile stored, StateDirectory home) {
        Optional<Packing> format = Packing.of(stored);
        if (format.isEmpty()) {
            return new OpenedSnapshot(stored, Optional.empty());
        }
        WorkDirectory work = WorkDirectory.in(home);
        try {
            Path target = work.path().resolve("unpacked.db");
            return new OpenedSnapshot(
                    SnapshotUnpacker.unpack(stored, format.get(), target, SnapshotUnpacker.LIMIT), Optional.of(work));
        } catch (RuntimeException e) {
            work.close();
            throw e;
        }
    }

    @Override
    public void close() {
        copy.ifPresent(WorkDirectory::close);
    }
}
