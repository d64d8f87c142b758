package dev.quorate.format.datadir;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.datadir.LoggedWrites.Guarantee;
import dev.quorate.format.datadir.LoggedWrites.Write;
import dev.quorate.format.store.DatabaseCheck;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredCluster;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Checks a database, and compares it with the requests that were applied to it.
 *
 * <p>The log does not say which requests succeeded, nor at which revision it begins. So this goes back through both, and gives each
 * revision to the latest request that can have made it. A request that is left over may have failed, and a revision that is left over
 * may be older than the log. Either counts as damage only with proof to the contrary.
 */
final class LogCheck {

    /** This many older changes of conditional requests are taken as proof that the log reaches back to a revision. */
    private static final int OLDER_MATCHES = 16;

    private final LoggedWrites log;
    private final StoredCluster cluster;
    private final AppliedChanges database;
    private final List<Write> writes;
    private final List<AppliedChanges.Change> changes;

    /** Requests after this index have made only revisions that no compaction has removed. */
    private final long uncompactedAfter;

    /** The first of {@link #changes} that has no request yet. */
    private int next;

    private LogCheck(
            LoggedWrites log, boolean restored, StoredCluster cluster, AppliedChanges database, List<Write> writes) {
        this.log = log;
        this.cluster = cluster;
        this.database = database;
        this.writes = writes;
        this.changes = database.newestFirst();
        long compaction = log.compactionIndex(database.compacted());
        // etcd 3.4 can store a compaction before the log has it, and a revision can be raised in place.
        boolean mayBeUnlogged = compaction == 0
                && database.compacted() > 0
                && (database.raisedToCompaction() ? !restored : term(cluster) == 0);
        this.uncompactedAfter = mayBeUnlogged || database.forgot() ? Long.MAX_VALUE : compaction;
    }

    /** @throws DamagedException if {@code database} fails the {@link DatabaseCheck}, or disagrees with the log */
    static Integrity.Sound run(BoltDatabase database, StoredCluster cluster, LoggedWrites log, LogContents contents)
            throws IOException, DamagedException {
        var changes = new AppliedChanges(log.between(0, cluster.consistentIndex()));
        DatabaseCheck.walk(database, changes);
        return compare(cluster, changes, log, contents);
    }

    static Integrity.Sound compare(
            StoredCluster cluster, AppliedChanges changes, LoggedWrites log, LogContents contents)
            throws DamagedException {
        long applied = cluster.consistentIndex();
        OptionalLong first = contents.entries().startBefore(new LogPosition(term(cluster), applied));
        if (first.isPresent()) {
            new LogCheck(log, contents.isRestored(), cluster, changes, log.between(first.getAsLong(), applied))
                    .compare(contents.entries().termOf(applied));
        }
        return new Integrity.Sound(first.isPresent());
    }

    /** 0 for etcd 3.4, which does not update a term that a newer release has stored. */
    static long term(StoredCluster cluster) {
        return cluster.clusterVersion().filter(version -> version.minor() < 5).isPresent() ? 0 : cluster.term();
    }

    private void compare(long appliedTerm) throws DamagedException {
        long term = appliedTerm;
        List<Write> earlier = writes;
        for (int at = 0; at < writes.size(); at++) {
            Write write = writes.get(at);
            if (takesNextRevision(write)) {
                term = write.term();
                earlier = writes.subList(at + 1, writes.size());
            } else if (isMissing(write)) {
                if ((write.term() != term && !isAfterCompaction(write)) || logLostItsEnd(earlier, term)) {
                    return;
                }
                throw new DamagedException(
                        "lacks the write of log entry " + write.index() + ", or has another value for it");
            }
        }
        boolean leftOver = next < changes.size()
                && !earlier.isEmpty()
                && earlier.getFirst().term() == term;
        if (leftOver && logReachesNextRevision(earlier) && !logLostItsEnd(earlier, term)) {
            throw new DamagedException("has a change at revision %d that differs from the write-ahead log"
                    .formatted(changes.get(next).revision()));
        }
    }

    /**
     * Whether the log is at fault, and not the database. If etcd starts with a log that ends before its database, it begins a new term,
     * and skips as many entries as it lacks. The database then has changes between the two terms for which there is no request.
     */
    private boolean logLostItsEnd(List<Write> earlier, long term) {
        List<Long> puts = changes.subList(next, changes.size()).stream()
                .filter(change -> !change.isDeletion())
                .map(AppliedChanges.Change::put)
                .toList();
        Set<Long> stored = new HashSet<>(puts);
        for (Write write : puts.isEmpty() ? List.<Write>of() : earlier) {
            if (Arrays.stream(write.puts()).anyMatch(put -> LoggedWrites.differAtMostInValue(put, puts.getFirst()))) {
                return false;
            }
            if (Arrays.stream(write.puts()).anyMatch(stored::contains)) {
                return write.term() < term;
            }
        }
        return false;
    }

    private boolean takesNextRevision(Write write) {
        int end = next;
        while (end < changes.size()
                && changes.get(end).revision() == changes.get(next).revision()) {
            if (!mayMake(write, changes.get(end++))) {
                return false;
            }
        }
        boolean any = end > next;
        next = end;
        return any;
    }

    private static boolean mayMake(Write write, AppliedChanges.Change change) {
        return change.isDeletion()
                ? write.mayDelete()
                : write.putsAnything() || Arrays.stream(write.puts()).anyMatch(put -> put == change.put());
    }

    /** Whether {@code write} has certainly made a revision that the database must still have, but does not. */
    private boolean isMissing(Write write) {
        boolean kept = isAfterCompaction(write)
                || (next < changes.size() && changes.get(next).revision() >= database.compacted());
        // Its revision may have been given to a later request with the same put, which failed.
        return kept
                && succeeded(write)
                && changes.subList(0, next).reversed().stream().noneMatch(change -> change.put() == write.puts()[0]);
    }

    private boolean isAfterCompaction(Write write) {
        return write.index() > uncompactedAfter;
    }

    /** After the last revision, a condition can be evaluated: the keys were as the database has them. */
    private boolean succeeded(Write write) {
        return write.guarantee()
                        .filter(guarantee -> guarantee.isUnconditional() || (next == 0 && database.meets(guarantee)))
                        .isPresent()
                && !log.isRewritten(write.index())
                && !mayBeRefused(write);
    }

    private boolean mayBeRefused(Write write) {
        boolean alarm = !cluster.alarms().isEmpty() || write.index() < log.alarmsEnded();
        boolean authentication = cluster.authentication() || write.index() < log.authenticationEnded();
        return alarm || (authentication && write.rootRevision() < Math.max(1, database.authenticationRevision()));
    }

    /** @param earlier the requests before the last one that has got a revision */
    private boolean logReachesNextRevision(List<Write> earlier) {
        long certain = writes.stream()
                .filter(write ->
                        write.guarantee().filter(Guarantee::isUnconditional).isPresent() && succeeded(write))
                .count();
        return database.revision() - changes.get(next).revision() < certain
                || olderMatches(earlier) >= OLDER_MATCHES
                || olderMatches(beforeSimilarPut(earlier)) > 0;
    }

    /**
     * The requests before one that puts the key of the next change, with another value of the same length. That one may have lost a
     * conflict with a request that is older than the log, but not if the log has the request of an older change.
     */
    private List<Write> beforeSimilarPut(List<Write> earlier) {
        AppliedChanges.Change change = changes.get(next);
        return earlier.stream()
                .dropWhile(write -> change.isDeletion()
                        || Arrays.stream(write.puts())
                                .noneMatch(put ->
                                        put != change.put() && LoggedWrites.differAtMostInValue(put, change.put())))
                .skip(1)
                .toList();
    }

    /**
     * A request that only creates a key, or has no condition, may be sent and refused again and again. One that replaces a certain
     * revision of a key is not repeated once it has succeeded.
     */
    private long olderMatches(List<Write> earlier) {
        Map<Long, Long> replaced = new HashMap<>();
        for (Write write : earlier) {
            write.guarantee()
                    .filter(guarantee -> guarantee.modRevision() > 0)
                    .ifPresent(guarantee -> replaced.put(write.puts()[0], guarantee.modRevision()));
        }
        return changes.subList(next, changes.size()).stream()
                .filter(change -> replaced.getOrDefault(change.put(), Long.MAX_VALUE) < change.revision())
                .map(AppliedChanges.Change::put)
                .distinct()
                .limit(OLDER_MATCHES)
                .count();
    }
}
