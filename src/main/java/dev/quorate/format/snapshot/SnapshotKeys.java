package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredKey;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.kernel.output.MappedRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;

/** The keys of a snapshot, as they were when it was saved. Each value is read from the file only when it is needed. */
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
        return SnapshotFaults.reading(snapshot.path(), () -> {
            BoltDatabase database = snapshot.open();
            try {
                return new SnapshotKeys(snapshot.path(), database, walked(database, range));
            } catch (IOException | DamagedException | RuntimeException e) {
                database.close();
                throw e;
            }
        });
    }

    private static StoredKeys walked(BoltDatabase database, KeyRange range) throws IOException, DamagedException {
        StoredKeys keys = new StoredKeys(database, range);
        Contents contents = new Contents();
        database.walk(BoltDatabase.Visitor.all(keys, contents));
        contents.requireEtcd();
        return keys;
    }

    /** The names, in byte order. */
    public Collection<StoredKey> names() {
        return found.keys();
    }

    /** @throws OperatorException if the snapshot has no key in the range */
    public void requireAny() {
        if (names().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING, file + " has no such key", "snapshot ls " + file + " shows those it has");
        }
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
