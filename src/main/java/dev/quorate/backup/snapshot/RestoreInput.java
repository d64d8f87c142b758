package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSample;
import java.nio.file.Path;

/** A snapshot or a copy of a database that the restore tool of a host can be given. */
public interface RestoreInput {
    /** The revision of the newest key, to which a restore adds its {@code --bump-revision}. */
    long newestRevision();

    /** Whether it has no SHA-256 at its end. */
    boolean isDatabaseCopy();

    /** What a cluster with this data must serve. */
    SnapshotSample sample();

    /**
     * Returns the path at which {@code host} has the file.
     *
     * @param free where a copy may be made; it does not exist
     */
    Path provide(Host host, Path free) throws InterruptedException;

    /** A file on this machine. */
    record Local(SnapshotFile file) implements RestoreInput {
        public Local(Path file) {
            this(new SnapshotFile(file));
        }

        @Override
        public long newestRevision() {
            return file.newestRevision();
        }

        @Override
        public boolean isDatabaseCopy() {
            return file.isDatabaseCopy();
        }

        @Override
        public SnapshotSample sample() {
            return SnapshotSample.of(file);
        }

        @Override
        public Path provide(Host host, Path free) throws InterruptedException {
            if (isDatabaseCopy()) {
                host.files().upload(file.path(), free, FileAccess.PRIVATE);
            } else {
                host.files().uploadTemporary(file.path(), free); // the restore tool checks the SHA-256
            }
            return free;
        }
    }
}
