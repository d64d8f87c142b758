package dev.quorate.format.datadir;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.datadir.LoggedWrites.Guarantee;
import dev.quorate.format.datadir.LoggedWrites.Write;
import dev.quorate.format.store.DatabaseCheck;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredContradictions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Each part of a damaged log takes a pass over the changes. */
    private static final int MAX_PARTS = 16;

    static final String LACKS_WRITE = "lacks the write of log entry %d, or has another value for it";

    private final LoggedState.Proof proof;
    private final AppliedChanges database;
    private final List<AppliedChanges.Change> changes;

    /** Requests after this index have made only revisions that no compaction has removed. */
    private final long uncompactedAfter;

    /** The requests that have got a revision with one of their puts, the newest first. */
    private final List<Write> stored = new ArrayList<>();

    private List<Write> writes;

    /** The revision after the first of {@link #writes}. */
    private long revision;

    /** The first of {@link #changes} that has no request yet. */
    private int next;

    /** A database that has passed the {@link DatabaseCheck}. */
    record Walked(
            StoredCluster cluster, AppliedChanges changes, StateCheck state, StoredContradictions contradictions) {

        /** @param log as far as it has been read; only its keys can be compared by name */
        static Walked of(BoltDatabase database, StoredCluster cluster, LoggedWrites log)
                throws IOException, DamagedException {
            var changes = new AppliedChanges(log.between(0, cluster.consistentIndex()));
            var state = new StateCheck(log.state().keys());
            return new Walked(cluster, changes, state, DatabaseCheck.walk(database, changes, state));
        }
    }

    /** For the entries from {@code first} to {@code last}, which have no gap. */
    private LogCheck(Walked walked, LoggedWrites log, boolean restored, long first, long last) {
        StoredCluster cluster = walked.cluster();
        this.database = walked.changes();
        this.writes = log.between(first, last);
        this.changes = database.newestFirst();
        this.revision = database.revision();
        this.proof = log.state()
                .proof(
                        cluster,
                        database.authenticationRevision(),
                        index -> first <= index && index <= last && !log.isRewritten(index),
                        first == 1 && !restored);
        long compaction = log.compactionIndex(database.compacted());
        // etcd 3.4 can store a compaction before the log has it, and a revision can be raised in place.
        boolean mayBeUnlogged = compaction == 0
                && database.compacted() > 0
                && (database.raisedToCompaction() ? !restored : term(cluster) == 0 || last < cluster.consistentIndex());
        this.uncompactedAfter = mayBeUnlogged || database.forgot() ? Long.MAX_VALUE : compaction;
    }

    /**
     * @param strict whether {@link StoredContradictions} from before the log count too. All members may have lived with those for years, so they
     *     must not keep a member from starting
     * @throws DamagedException if {@code database} fails the {@link DatabaseCheck}, or disagrees with the log
     */
    static Integrity.Sound run(
            BoltDatabase database, StoredCluster cluster, LoggedWrites log, LogContents contents, boolean strict)
            throws IOException, DamagedException {
        Walked walked = Walked.of(database, cluster, log);
        Integrity.Sound sound = compare(walked, log, contents);
        if (strict) {
            requireNo(walked.contradictions().first());
        }
        return sound;
    }

    static Integrity.Sound compare(Walked database, LoggedWrites log, LogContents contents) throws DamagedException {
        long applied = database.cluster().consistentIndex();
        LogEntries entries = contents.entries();
        OptionalLong first = entries.startBefore(new LogPosition(term(database.cluster()), applied));
        if (first.isPresent()) {
            var check = new LogCheck(database, log, contents.isRestored(), first.getAsLong(), applied);
            if (check.compare(entries.termOf(applied))) {
                AcceptedTokens tokens = database.cluster().authentication()
                        ? AcceptedTokens.of(check.writes, check.stored)
                        : AcceptedTokens.NONE;
                database.state().require(check.proof.with(tokens), database.cluster(), database.contradictions());
            }
        }
        for (long end :
                contents.endsBeforeDamage(applied).stream().limit(MAX_PARTS).toList()) {
            long start = entries.startBefore(new LogPosition(0, end)).orElse(end);
            new LogCheck(database, log, contents.isRestored(), start, end).compareBeforeDamage();
        }
        if (log.compactionIndex(database.changes().compacted()) > 0) {
            requireNo(database.contradictions().ofCompaction());
        }
        return new Integrity.Sound(first.isPresent());
    }

    private static void requireNo(Optional<String> fault) throws DamagedException {
        if (fault.isPresent()) {
            throw new DamagedException(fault.get());
        }
    }

    /**
     * Nothing says at which revision these requests end. So it begins at the last two that match consecutive revisions, the later one by a
     * put that the database has only once.
     */
    private void compareBeforeDamage() throws DamagedException {
        Map<Long, Integer> places = new HashMap<>();
        writes.stream()
                .limit(LoggedKeys.MAX_SIZE)
                .filter(write -> write.puts().length == 1)
                .forEach(write -> places.put(write.puts()[0], changes.size()));
        for (int place = 0; place < changes.size(); place++) {
            int found = place;
            places.computeIfPresent(changes.get(place).put(), (_, before) -> before == changes.size() ? found : -1);
        }
        for (int at = 0; at + 1 < writes.size(); at++) {
            Write write = writes.get(at);
            int place = write.puts().length == 1 ? places.getOrDefault(write.puts()[0], -1) : -1;
            if (place >= 0
                    && place + 1 < changes.size()
                    && isOrigin(write, changes.get(place))
                    && !changes.get(place + 1).isDeletion()
                    && mayMake(writes.get(at + 1), changes.get(place + 1))) {
                next = place;
                revision = changes.get(place).revision();
                writes = writes.subList(at, writes.size());
                compare(write.term());
                return;
            }
        }
    }

    /** A lost request may have repeated the put. But not with the same condition, and not unnoticed unless a compaction followed. */
    private boolean isOrigin(Write write, AppliedChanges.Change change) {
        return write.guarantee()
                .filter(guarantee -> guarantee.modRevision() > 0
                        || isAfterCompaction(write)
                        || change.revision() > database.compacted())
                .isPresent();
    }

    /** 0 for etcd 3.4, which does not update a term that a newer release has stored. */
    static long term(StoredCluster cluster) {
        return cluster.clusterVersion().filter(version -> version.minor() < 5).isPresent() ? 0 : cluster.term();
    }

    /** Returns false if etcd may have applied other requests than those in the log. */
    private boolean compare(long appliedTerm) throws DamagedException {
        long term = appliedTerm;
        List<Write> earlier = writes;
        for (int at = 0; at < writes.size(); at++) {
            Write write = writes.get(at);
            if (takesNextRevision(write)) {
                term = write.term();
                earlier = writes.subList(at + 1, writes.size());
            } else if (isMissing(write)) {
                if ((write.term() != term && !isAfterCompaction(write)) || logLostItsEnd(earlier, term)) {
                    return false;
                }
                throw new DamagedException(LACKS_WRITE.formatted(write.index()));
            }
        }
        boolean leftOver = next < changes.size()
                && !earlier.isEmpty()
                && earlier.getFirst().term() == term;
        if (leftOver && logReachesNextRevision(earlier) && !logLostItsEnd(earlier, term)) {
            throw new DamagedException("has a change at revision %d that differs from the write-ahead log"
                    .formatted(changes.get(next).revision()));
        }
        return !logLostItsEnd(earlier, term);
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
        Set<Long> unmatched = new HashSet<>(puts);
        for (Write write : puts.isEmpty() ? List.<Write>of() : earlier) {
            if (Arrays.stream(write.puts()).anyMatch(put -> LoggedWrites.differAtMostInValue(put, puts.getFirst()))) {
                return false;
            }
            if (Arrays.stream(write.puts()).anyMatch(unmatched::contains)) {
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
        if (!write.putsAnything() && changes.subList(next, end).stream().anyMatch(change -> !change.isDeletion())) {
            stored.add(write);
        }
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
                && proof.wasAccepted(write.sender());
    }

    /** @param earlier the requests before the last one that has got a revision */
    private boolean logReachesNextRevision(List<Write> earlier) {
        long certain = writes.stream()
                .filter(write ->
                        write.guarantee().filter(Guarantee::isUnconditional).isPresent() && succeeded(write))
                .count();
        return revision - changes.get(next).revision() < certain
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
