package dev.quorate.format.store;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.Collection;
import java.util.TreeMap;

/**
 * The keys that exist at one revision of a database, in byte order. Keeps only their names and the positions of their
 * entries in the file, so that values need not fit into memory.
 */
public final class StoredKeys implements BoltDatabase.Visitor {

    private static final int REVISION_BYTES = 17;

    /** Marks a deleted key: the byte after the revision in the entry's key. */
    private static final byte TOMBSTONE = 't';

    private final BoltDatabase database;
    private final KeyRange range;
    private final long upTo;
    private final TreeMap<Bytes, StoredKey> keys = new TreeMap<>();
    private boolean amongKeys;
    private long revision;

    /** @param range of the keys to keep */
    public StoredKeys(BoltDatabase database, KeyRange range) {
        this(database, range, Long.MAX_VALUE);
    }

    /** @param upTo later changes are left out; the database must not be compacted beyond it */
    public StoredKeys(BoltDatabase database, KeyRange range, long upTo) {
        this.upTo = upTo;
        this.database = database;
        this.range = range;
    }

    @Override
    public void bucket(Slice name) {
        amongKeys = name.is("key");
    }

    @Override
    public void entry(Slice key, Slice value) throws DamagedException {
        if (!amongKeys || revisionOf(key) > upTo) {
            return;
        }
        revision = revisionOf(key);
        Bytes name = StoredMessage.of(value).bytes(1);
        if (!range.contains(name)) {
            return;
        }
        if (isDeletion(key)) {
            keys.remove(name);
        } else {
            keys.put(name, new StoredKey(name, database.position(value), value.length()));
        }
    }

    /** The revision in the key of an entry of the bucket {@code key}. */
    public static long revisionOf(Slice key) throws DamagedException {
        if (key.length() < REVISION_BYTES) {
            throw new DamagedException("has a key without a revision");
        }
        return key.number();
    }

    /** Whether the entry with this key records a deletion. */
    public static boolean isDeletion(Slice key) {
        return key.length() > REVISION_BYTES && key.at(REVISION_BYTES) == TOMBSTONE;
    }

    /**
     * Whether the entry with this value only marks a revision that a restore has raised. etcd keeps it like a key with an empty
     * name, but no client can read it.
     */
    public static boolean isRevisionMarker(Slice value) {
        return value.length() == 0;
    }

    /** The newest revision that was read. */
    public long revision() {
        return revision;
    }

    public Collection<StoredKey> keys() {
        return keys.values();
    }

    /** Reads {@code key} with its value from the file. */
    public KeyValue read(StoredKey key) throws IOException, DamagedException {
        byte[] entry = database.read(key.position(), key.size());
        StoredMessage stored = StoredMessage.of(new Slice(entry, 0, entry.length));
        return new KeyValue(
                stored.bytes(1),
                stored.bytes(5),
                stored.number(2),
                stored.number(3),
                stored.number(4),
                stored.number(6));
    }
}
