package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.cluster.identity.ClusterRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a stored snapshot is a backup of a running cluster. The name is not enough: snapshots outlive their cluster, and a
 * new cluster can get the same name.
 *
 * @param record of the cluster with that name, if Quorate has changed or adopted it
 */
record SnapshotOwner(long clusterId, Optional<ClusterRecord> record) {

    /** A recovery changes the ID, but earlier snapshots are still backups of the cluster. */
    boolean owns(StoredSnapshot snapshot) {
        Optional<ClusterRecord> own = record.filter(known -> known.clusterId() == clusterId);
        List<Long> earlier = own.map(ClusterRecord::retired).orElse(List.of());
        String id = snapshot.manifest().map(SnapshotManifest::clusterId).orElse("");
        if (id.isEmpty()) {
            return own.isEmpty()
                    || !earlier.isEmpty()
                    || !snapshot.saved().isBefore(own.get().since());
        }
        return Stream.concat(Stream.of(clusterId), earlier.stream())
                .map(Long::toHexString)
                .anyMatch(id::equals);
    }
}
