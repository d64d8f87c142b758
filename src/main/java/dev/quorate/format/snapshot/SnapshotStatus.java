package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.util.Optional;

/**
 * What {@code etcdutl snapshot status} reports about a snapshot.
 *
 * @param hash CRC-32C of the contents, as an unsigned number
 * @param revision of the newest key
 * @param entries number of entries in all buckets, including every revision of a key and etcd's own data; etcdutl up to 3.5
 *     shows it as the number of keys
 * @param liveKeys number of keys that exist at that revision
 * @param raised whether a restore has raised the revision
 * @param totalSize of the database in bytes
 * @param storageVersion version of the storage format; empty before etcd 3.6
 */
public record SnapshotStatus(
        int hash,
        long revision,
        long entries,
        long liveKeys,
        boolean raised,
        long totalSize,
        Optional<EtcdVersion> storageVersion) {

    /** The number of keys, as etcdutl counts them since 3.6. It takes the marker of a raised revision for a key. */
    public long countedKeys() {
        return raised ? liveKeys + 1 : liveKeys;
    }
}
