package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.DatabaseCheck;
import dev.quorate.format.store.StoredHistory;
import dev.quorate.format.store.StoredKeys;
import java.io.IOException;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32C;

/**
 * Computes what {@code etcdutl snapshot status} reports about a snapshot: the CRC-32C of all bucket names, keys and values
 * in order, the revision of the newest key, the number of entries in all buckets, and the number of live keys.
 */
public final class Contents implements BoltDatabase.Visitor {

    private static final int MAX_VERSION_LENGTH = 40;

    private final CRC32C hash = new CRC32C();
    private final StoredHistory history;
    private Optional<String> contradiction = Optional.empty();
    private boolean hasKeys;
    private boolean raised;
    private boolean amongKeys;
    private boolean aboutCluster;
    private boolean aboutDatabase;
    private long revision;
    private long entries;
    private String clusterVersion = "";
    private String storageVersion = "";

    public Contents() {
        this((_, _) -> {});
    }

    /** @param liveChanges receives each key that is created, with 1, and each that is deleted, with -1 */
    Contents(ObjIntConsumer<Slice> liveChanges) {
        this.history = new StoredHistory(liveChanges);
    }

    @Override
    public void bucket(Slice name) {
        amongKeys = name.is("key");
        aboutCluster = name.is("cluster");
        aboutDatabase = name.is("meta");
        hasKeys |= amongKeys;
        name.addTo(hash);
        history.bucket(name);
    }

    @Override
    public void entry(Slice key, Slice value) throws DamagedException {
        key.addTo(hash);
        value.addTo(hash);
        entries++;
        history.entry(key, value);
        if (amongKeys) {
            revision = StoredKeys.revisionOf(key);
            raised |= StoredKeys.isRevisionMarker(value);
        } else if (aboutCluster && key.is("clusterVersion") && value.length() <= MAX_VERSION_LENGTH) {
            clusterVersion = value.text();
        } else if (aboutDatabase && key.is("storageVersion") && value.length() <= MAX_VERSION_LENGTH) {
            storageVersion = value.text();
        }
    }

    /** Reads all of {@code database}, here and with {@code others}, and runs the {@link DatabaseCheck} on the way. */
    void check(BoltDatabase database, BoltDatabase.Visitor... others) throws IOException, DamagedException {
        database.walk(BoltDatabase.Visitor.all(this, BoltDatabase.Visitor.all(others)));
        requireEtcd();
        DatabaseCheck.conclude(database, history);
        contradiction = history.contradictions().first();
    }

    /** What {@link #check} has found, if the database contradicts itself. */
    Optional<String> contradiction() {
        return contradiction;
    }

    /** Rejects the bbolt databases of other programs, such as Consul, containerd and Vault. */
    public void requireEtcd() throws DamagedException {
        if (!hasKeys) {
            throw new DamagedException("is not an etcd database: it has no \"key\" bucket");
        }
    }

    SnapshotStatus status(long size) {
        return new SnapshotStatus(
                (int) hash.getValue(),
                revision,
                entries,
                history.liveKeys(),
                raised,
                size,
                EtcdVersion.parse(storageVersion));
    }

    /** The cluster version, such as {@code 3.5.0}. etcd has stored it in the database since 3.1. */
    Optional<EtcdVersion> clusterVersion() {
        return EtcdVersion.parse(clusterVersion);
    }
}
