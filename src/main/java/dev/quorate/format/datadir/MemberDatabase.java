package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.format.store.StoredCluster;
import java.util.Optional;

/**
 * What the database of a member says. It can be behind the write-ahead log: etcd applies the difference when it starts.
 *
 * @param revision of the newest change to a key
 * @param storageVersion since etcd 3.6
 * @param size in bytes
 */
public record MemberDatabase(long revision, Optional<EtcdVersion> storageVersion, long size, StoredCluster cluster) {}
