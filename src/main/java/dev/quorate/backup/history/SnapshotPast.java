package dev.quorate.backup.history;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotKeys;
import java.util.function.Consumer;

/**
 * The keys of a snapshot at one revision of its history.
 *
 * @param name what the operator calls it; {@code file} may be a temporary copy
 * @param revision 0 for the newest
 * @param cleanUp deletes the file if it is a copy
 */
public record SnapshotPast(String name, SnapshotFile file, long revision, Runnable cleanUp) implements PastKeys {

    /** Closing the result closes {@code destination}. */
    static SnapshotPast of(BackupDestination destination, RestorePoint point, Consumer<String> notes)
            throws InterruptedException {
        BackupDestination.Rebuilt rebuilt = destination.snapshot(point);
        tell(destination, point, notes);
        rebuilt.warnings()
                .forEach(warning -> notes.accept("warning: " + warning + ". An older snapshot is used instead"));
        return new SnapshotPast(destination.location(), rebuilt.file(), point.revision(), destination::close);
    }

    static void tell(BackupDestination destination, RestorePoint point, Consumer<String> notes) {
        notes.accept(point.text() + ", according to the continuous backup in " + destination.location());
        point.warnings().forEach(warning -> notes.accept("warning: " + warning));
    }

    public SnapshotKeys keys(KeyRange range) {
        return SnapshotKeys.open(file, range, revision);
    }

    @Override
    public RangePages read(KeyRange range) {
        SnapshotKeys keys = keys(range);
        RangePages pages = keys.pages();
        return new RangePages(pages.header(), pages.count(), pages.more(), pages.keyValues(), keys::close);
    }

    @Override
    public void close() {
        cleanUp.run();
    }
}
