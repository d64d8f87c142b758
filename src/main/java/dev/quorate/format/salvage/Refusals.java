package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.datadir.LoggedSender;
import dev.quorate.format.datadir.LoggedState;
import dev.quorate.format.store.StoredCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the commits of a database tell about the reasons for which etcd may have refused a logged request. */
final class Refusals {

    private final boolean possible;
    private final WriteLog log;
    private final Optional<BucketDirectory> newest;
    private final Optional<LoggedState.Proof> proof;
    private final List<BucketDirectory> withLeases;
    private final Set<Long> revoked = new HashSet<>();

    Refusals(List<BucketDirectory> directories, WriteLog log) {
        // Whatever has changed after one of these is in the log.
        List<BucketDirectory> continued = directories.stream()
                .filter(directory -> log.continues(directory.index()))
                .toList();
        this.log = log;
        this.newest = directories.stream().findFirst();
        this.proof = newest.filter(continued::contains)
                .filter(directory -> directory.bucket("auth").isPresent()
                        && directory.bucket("alarm").isPresent()
                        && !log.isSupersededBy(directory))
                .map(log::proof);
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

    /** What the requests prove that cannot have been refused; empty if the files do not say which those are. */
    Optional<LoggedState.Proof> proof() {
        return proof;
    }

    /** Whether the database has revisions that no request of the log has made. */
    boolean logEndsEarly() {
        return newest.filter(directory -> directory.index() > log.lastIndex()).isPresent();
    }

    /** Whether the users and roles, which the log does not change afterwards, forbid {@code sender} to make one of {@code changes}. */
    boolean forbid(LoggedSender sender, List<FoundChange> changes) {
        if (!possible || newest.filter(BucketDirectory::isWhole).isEmpty()) {
            return false;
        }
        StoredCluster cluster = newest.orElseThrow().cluster();
        // The lost end of a log may have changed them.
        boolean current = logEndsEarly()
                ? !sender.user().isEmpty()
                        && sender.accessRevision() >= newest.orElseThrow().accessRevision()
                : log.continues(newest.orElseThrow().index());
        if (!current
                || !cluster.authentication()
                || !cluster.isAdministrator(StoredCluster.ROOT)
                || cluster.isAdministrator(sender.user())
                || log.accessChanges(Math.min(sender.index(), cluster.consistentIndex()), Long.MAX_VALUE) > 0) {
            return false;
        }
        List<KeyRange> allowed = cluster.user(sender.user()).stream()
                .flatMap(user -> user.roles().stream())
                .flatMap(role -> cluster.roles().getOrDefault(role, List.of()).stream())
                .filter(permission -> permission.allows(Access.Permission.Type.WRITE))
                .map(Access.Permission::range)
                .toList();
        return changes.stream().anyMatch(change -> allowed.stream().noneMatch(range -> range.contains(change.key())));
    }
}
