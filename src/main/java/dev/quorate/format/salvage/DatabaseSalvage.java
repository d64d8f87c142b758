package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.bolt.DamagedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the best database that the pages of a damaged file and its log can give. */
public final class DatabaseSalvage {
    private static final int MAX_DIRECTORIES = 64;

    /** Each attempt at an exact result follows the whole history in memory. */
    private static final int MAX_ATTEMPTS = 4;

    private final List<ScannedFile> files = new ArrayList<>();
    private final List<BucketDirectory> directories = new ArrayList<>();
    /** Those of other files, by whether the log has led to them. */
    private final List<BucketDirectory> connected = new ArrayList<>();

    private final List<BucketDirectory> unconnected = new ArrayList<>();
    private final WriteLog log;
    private final boolean logIsWhole;

    /**
     * All files must stay open until the result is written.
     *
     * @param logIsWhole false if damage may hide entries at the end of {@code log}
     */
    public DatabaseSalvage(ScannedFile database, WriteLog log, boolean logIsWhole)
            throws IOException, DamagedException {
        log.flush();
        this.log = log;
        this.logIsWhole = logIsWhole;
        files.add(database);
        List<BucketDirectory> found = BucketDirectory.allIn(files.getFirst(), MAX_DIRECTORIES);
        found.stream()
                .filter(directory -> found.stream().noneMatch(other -> hasLostAccess(directory, other)))
                .forEach(directories::add);
    }

    /** An etcd that starts on a stale page creates the buckets that it misses, with authentication disabled. */
    private boolean hasLostAccess(BucketDirectory directory, BucketDirectory earlier) {
        return earlier.index() <= directory.index()
                && earlier.accessRevision() > 0
                && (directory.accessRevision() < earlier.accessRevision() && earlier.index() < directory.index()
                        || (earlier.cluster().authentication()
                                && !directory.cluster().authentication()
                                && log.continues(earlier.index())
                                && !log.disablesAuthenticationAfter(earlier.index())));
    }

    /**
     * Adds the database of another member, or an older snapshot, from which holes may be filled.
     *
     * @param memberId of the member whose database is damaged; 0 if it is not known
     * @return false if it is not used, because it may be of another cluster
     */
    public boolean add(FileChannel other, long memberId) throws IOException, DamagedException {
        var file = new ScannedFile(other);
        List<BucketDirectory> found = BucketDirectory.allIn(file, 1);
        Set<Long> own =
                Stream.concat(Stream.of(memberId), memberIds(directories)).collect(Collectors.toSet());
        boolean sameMembers = memberIds(found).anyMatch(own::contains);
        // A restore gives the members new IDs, but keeps each entry of its snapshot as it is.
        if (sameMembers
                ? agreement(file, (one, another) -> one.key().equals(another.key())) < 0
                : agreement(file, FoundChange::hasContentOf) <= 0) {
            return false;
        }
        files.add(file);
        for (BucketDirectory directory : sameMembers ? found : List.<BucketDirectory>of()) {
            (LogAgreement.of(directory, file, log).connects() ? connected : unconnected).add(directory);
        }
        return true;
    }

    /** Compares the revisions that both files have. Negative if they differ more often than damage explains; 0 if there are none. */
    private long agreement(ScannedFile other, BiPredicate<FoundChange, FoundChange> same) {
        Map<Long, FoundChange> own = new HashMap<>();
        firstEntries(files.getFirst()).forEach(change -> own.put(change.revision(), change));
        return firstEntries(other)
                .filter(change -> own.containsKey(change.revision()))
                .mapToLong(change -> same.test(change, Objects.requireNonNull(own.get(change.revision()))) ? 1 : -100)
                .sum();
    }

    private static Stream<FoundChange> firstEntries(ScannedFile file) {
        return file.leaves().values().stream()
                .flatMap(leaf -> leaf.changes().stream())
                .filter(change -> change.sub() == 0);
    }

    /** The database as it was after some commit that the log continues; empty if none is certain. */
    public Optional<RebuiltDatabase> exact() throws IOException, DamagedException {
        int attempts = 0;
        for (BucketDirectory directory : directories) {
            if (!logIsWhole
                    || log.isSupersededBy(directories.getFirst())
                    || !directory.isWhole()
                    || !log.continues(directory.index())
                    || !log.continues(directories.getFirst().index())
                    || PartialAccess.mayBeStale(directory, log)) {
                continue;
            }
            RevisionTree tree = RevisionTree.below(directory, files.getFirst());
            // Pages from after a later compaction may have taken the place of its own.
            long wholeUpTo = directory.horizon() < horizon() ? tree.lastRevision() : directory.horizon();
            long beforeLog = tree.lastRevision() - log.writes().size();
            if (tree.holes().overlaps(2, Math.max(wholeUpTo, beforeLog)) || attempts++ >= MAX_ATTEMPTS) {
                continue;
            }
            Optional<List<FoundChange>> history = reconstruct(tree, files.subList(0, 1), directory.index())
                    .exactHistory()
                    .filter(changes -> hasAllLeases(directory, changes));
            if (history.isPresent()) {
                Map<String, NavigableMap<Bytes, byte[]>> buckets = new HashMap<>();
                BucketDirectory.NAMES.forEach(name -> directory.bucket(name).ifPresent(all -> buckets.put(name, all)));
                return Optional.of(new RebuiltDatabase(history.get(), buckets, Optional.empty()));
            }
        }
        return Optional.empty();
    }

    /** etcd 3.4 does not record the index of a change of leases, so its database can be ahead until the next write of a key. */
    private boolean hasAllLeases(BucketDirectory directory, List<FoundChange> history) {
        Map<Long, Boolean> expected = new HashMap<>();
        for (WriteLog.IndexedWrite each : log.writes()) {
            boolean applied = each.index() <= directory.index();
            if (each.write() instanceof LoggedWrite.GrantLease grant && applied) {
                expected.put(grant.id(), true);
            } else if (each.write() instanceof LoggedWrite.RevokeLease revoke && applied) {
                expected.put(revoke.id(), false);
            } else if (each.write() instanceof LoggedWrite.RevokeLease revoke
                    && directory.cluster().term() == 0
                    && !directory.isPaged("lease")) {
                expected.remove(revoke.id());
            }
        }
        Map<Bytes, Long> leased = new HashMap<>();
        history.forEach(change -> leased.compute(change.key(), (_, _) -> change.lease() == 0 ? null : change.lease()));
        return leased.values().stream().allMatch(directory::hasLease)
                && expected.entrySet().stream()
                        .allMatch(lease -> directory.hasLease(lease.getKey()) == lease.getValue());
    }

    /**
     * As much as can be had, with its loss; empty if that is no key.
     *
     * @param logEndsCleanly false if the log may have had later entries, although none of its records is damaged
     */
    public Optional<RebuiltDatabase> partial(boolean logEndsCleanly) throws IOException, DamagedException {
        RevisionTree best = RevisionTree.none(files.getFirst());
        for (BucketDirectory directory : directories) {
            if (directory.horizon() == horizon()) {
                RevisionTree tree = RevisionTree.below(directory, files.getFirst());
                best = tree.coverage() > best.coverage() || tree.horizon() > best.horizon() ? tree : best;
            }
        }
        Reconstruction keys = reconstruct(best, files, Long.MAX_VALUE - 1);
        for (WriteLog part : logIsWhole ? List.<WriteLog>of() : log.earlier()) {
            keys.correctBy(new Reconstruction(best, files, part, new Refusals(List.of(), part), Long.MAX_VALUE - 1));
        }
        if (!logIsWhole
                || !logEndsCleanly
                || (!directories.isEmpty() && directories.getFirst().index() > log.lastIndex())) {
            keys.lostChanges().add(Math.min(keys.revision(), best.lastRevision()) + 1, RevisionRanges.OPEN);
        }
        List<BucketDirectory> own = Stream.concat(directories.stream(), connected.stream())
                .sorted(Comparator.comparingLong(BucketDirectory::index).reversed())
                .toList();
        var partial = new PartialDatabase(new BucketSources(own, unconnected), log, keys);
        if (isMixed()) {
            partial.markAsMixed();
        }
        return Optional.of(partial.build(files.getFirst().namesOnly())).filter(database -> database.keys() > 0);
    }

    /** The index of the last log entry of which {@link #partial} can have the effect. */
    public long lastIndex() {
        return Stream.concat(directories.stream(), connected.stream())
                .mapToLong(BucketDirectory::index)
                .reduce(log.lastIndex(), Math::max);
    }

    private boolean isMixed() throws IOException, DamagedException {
        ScannedFile file = files.getFirst();
        return !directories.isEmpty()
                && (log.isSupersededBy(directories.getFirst())
                        || LogAgreement.of(directories.getFirst(), file, log).isForeign(file));
    }

    private Reconstruction reconstruct(RevisionTree tree, List<ScannedFile> sources, long index) {
        return new Reconstruction(tree, sources, log, new Refusals(directories, log), index);
    }

    private long horizon() {
        return directories.stream().mapToLong(BucketDirectory::horizon).max().orElse(1);
    }

    private static Stream<Long> memberIds(List<BucketDirectory> found) {
        return found.stream()
                .flatMap(directory -> directory.cluster().members().stream())
                .map(Member::id);
    }
}
