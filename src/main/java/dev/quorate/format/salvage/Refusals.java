package dev.quorate.format.salvage;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the commits of a database tell about the reasons for which etcd may have refused a logged request. */
final class Refusals {

    private final boolean possible;
    private final List<BucketDirectory> withLeases;
    private final Set<Long> revoked = new HashSet<>();

    Refusals(List<BucketDirectory> directories, WriteLog log) {
        // Whatever has changed after one of these is in the log.
        List<BucketDirectory> continued = directories.stream()
                .filter(directory -> log.continues(directory.index()))
                .toList();
        this.withLeases = continued.stream()
                .filter(directory -> directory.bucket("lease").isPresent())
                .toList();
        this.possible = log.hasRefusals()
                || continued.stream()
                        .noneMatch(directory -> directory.bucket("auth").isPresent()
                                && directory.bucket("alarm").isPresent())
                || directories.stream()
                        .map(BucketDirectory::cluster)
                        .anyMatch(cluster ->
                                cluster.authentication() || !cluster.alarms().isEmpty());
        for (WriteLog.IndexedWrite each : log.writes()) {
            if (each.write() instanceof LoggedWrite.RevokeLease revoke) {
                revoked.add(revoke.id());
            }
        }
    }

    /** Whether authentication or an alarm may have refused any write. */
    boolean arePossible() {
        return possible;
    }

    /** Whether the lease is known not to have existed when the log began. */
    boolean lacksLease(long id) {
        return !withLeases.isEmpty()
                && !revoked.contains(id)
                && withLeases.stream().noneMatch(directory -> directory.hasLease(id));
    }
}
