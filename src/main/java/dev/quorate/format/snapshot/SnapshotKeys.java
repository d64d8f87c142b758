package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredKey;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredRevisions;
import dev.quorate.kernel.output.MappedRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;

/** The keys of a snapshot, at one revision. Each value is read from the file only when it is needed. */
public final class SnapshotKeys implements AutoCloseable {

    private final Path file;
    private final BoltDatabase database;
    private final StoredKeys found;

    private SnapshotKeys(Path file, BoltDatabase database, StoredKeys found) {
        this.file = file;
        this.database = database;
        this.found = found;
    }

    /** Reads the names of all keys in {@code range}. */
    public static SnapshotKeys open(SnapshotFile snapshot, KeyRange range) {
        return open(snapshot, range, 0);
    }

    /**
     * @param revision 0 for the newest
     * @throws OperatorException if the snapshot's history does not have it
     */
    public static SnapshotKeys open(SnapshotFile snapshot, KeyRange range, long revision) {
        return SnapshotFaults.reading(snapshot.shown(), () -> {
            BoltDatabase database = snapshot.open();
            try {
                var keys = new StoredKeys(database, range, revision == 0 ? Long.MAX_VALUE : revision);
                Contents contents = new Contents();
                StoredRevisions stored = new StoredRevisions();
                database.walk(BoltDatabase.Visitor.all(keys, contents, stored));
                contents.requireEtcd();
                snapshot.requireRevision(revision, stored);
                return new SnapshotKeys(snapshot.shown(), database, keys);
            } catch (IOException | DamagedException | RuntimeException e) {
                database.close();
                throw e;
            }
        });
    }

    /** The names, in byte order. */
    public Collection<StoredKey> names() {
        return found.keys();
    }

    public long revision() {
        return found.revision();
    }

    /**
     * The keys and values, as etcd returns a range at the snapshot's revision. They must be read before this object is
     * closed.
     */
    public RangePages pages() {
        ResponseHeader header = new ResponseHeader(0, 0, found.revision(), 0);
        return new RangePages(header, names().size(), false, new MappedRows<>(names(), this::read));
    }

    /** Reads the value of one of {@link #names}. */
    public KeyValue read(StoredKey key) {
        return SnapshotFaults.reading(file, () -> found.read(key));
    }

    @Override
    public void close() {
        SnapshotFaults.reading(file, () -> {
            database.close();
            return true;
        });
    }
}
