package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredCluster;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The data directory of a member.
 *
 * @param database empty if it is missing or cannot be read
 * @param damage what is wrong with the log or the database, naming it: {@code member/snap/db is truncated}; empty if etcd can
 *     start with the directory
 * @param part what can be saved in spite of the damage; only {@link DataDirectories#examine} looks for it
 * @param entries the undamaged entries of its log; known only where {@code part} was looked for
 * @param unusedLog why the end of its log cannot be saved, once another database for it was looked for
 * @param integrity of its own database; only {@link DataDirectories#examine} checks that
 */
public record DataDirectory(
        MemberLog log,
        Optional<MemberDatabase> database,
        Optional<String> damage,
        Optional<UsablePart> part,
        LogEntries entries,
        Optional<String> unusedLog,
        Integrity integrity) {

    /**
     * The directory to recover a cluster from first: one that etcd can start with, and of those the one with the highest last
     * log term, then last log index, then consistent index. It has every write that any of the members has and that was
     * acknowledged.
     */
    public static final Comparator<DataDirectory> BEST_FIRST = Comparator.comparing(DataDirectory::startable)
            .thenComparing(directory -> directory.log().last())
            .thenComparingLong(DataDirectory::consistentIndex)
            .reversed();

    public DataDirectory(MemberLog log, Optional<MemberDatabase> database, Optional<String> damage) {
        this(log, database, damage, Optional.empty());
    }

    public DataDirectory(
            MemberLog log, Optional<MemberDatabase> database, Optional<String> damage, Optional<UsablePart> part) {
        this(
                log,
                database,
                damage,
                part,
                new LogEntries(List.of()),
                Optional.empty(),
                new Integrity.NotChecked("was only read in part"));
    }

    /** With the result of a later check of its database, which has found no damage. */
    public DataDirectory with(Integrity checked) {
        return new DataDirectory(log, database, damage, part, entries, unusedLog, checked);
    }

    /** Whether its log has entries that cannot be applied to its own database. */
    public boolean mayGainByOtherDatabase() {
        return !startable()
                && !hasSupersededLog()
                && entries.runs().stream().anyMatch(run -> run.last() > usableIndex());
    }

    /** Whether its database has followed a later leader than its log. */
    public boolean hasSupersededLog() {
        return database.filter(found -> entries.areSupersededBy(found.cluster()))
                .isPresent();
    }

    private long usableIndex() {
        return part.map(usable -> usable.last().index()).orElse(0L);
    }

    /** Why the positions in its log show that it cannot continue {@code other}; empty if it may. */
    public Optional<String> gapTo(MemberDatabase other) {
        StoredCluster stored = other.cluster();
        long applied = stored.consistentIndex();
        if (entries.runs().stream().noneMatch(run -> run.last() > Math.max(applied, usableIndex()))) {
            return Optional.of("the log has no entries after its index " + applied);
        }
        long reached = entries.endAfter(applied).map(LogPosition::index).orElse(applied);
        if (applied == 0 || reached <= Math.max(applied, usableIndex())) {
            return Optional.of(
                    "it ends at index %d, and entry %d is missing from the log".formatted(applied, reached + 1));
        }
        // Without the term, or the entry that it is of, only a committed entry is sure to be the same in all logs.
        boolean same = stored.term() > 0 && entries.hasIndex(applied)
                ? entries.has(new LogPosition(stored.term(), applied))
                : commitIndex() >= applied;
        return same ? Optional.empty() : Optional.of("its last entry is not in the log");
    }

    /**
     * It with {@code other} as its database, to which it must have no {@linkplain #gapTo gap}.
     *
     * @param rebuilt the file of that database on this machine, if the original is damaged
     */
    public DataDirectory continuing(OtherDatabase other, Optional<Path> rebuilt) {
        long applied = other.database().cluster().consistentIndex();
        var found =
                new UsablePart(applied, entries.endAfter(applied).orElseThrow(), entries, Optional.of(other), rebuilt);
        return new DataDirectory(
                log, Optional.of(other.database()), damage, Optional.of(found), entries, Optional.empty(), integrity);
    }

    /**
     * It with a database that was rebuilt from its own damaged one.
     *
     * @param file that database, on this machine
     * @param hasLog whether it has the writes of the whole log; otherwise, the log must continue it
     */
    public DataDirectory withRebuilt(MemberDatabase rebuilt, Path file, boolean hasLog) {
        long applied = hasLog ? lastIndex() : rebuilt.cluster().consistentIndex();
        LogPosition last = entries.endAfter(applied).orElse(new LogPosition(lastTerm(), applied));
        var found = new UsablePart(applied, last, entries, Optional.empty(), Optional.of(file));
        return new DataDirectory(
                log, Optional.of(rebuilt), damage, Optional.of(found), entries, Optional.empty(), integrity);
    }

    /** @param reason why no database was found that the rest of its log continues */
    public DataDirectory withUnusedLog(String reason) {
        long first = Math.max(entries.runs().getFirst().first(), usableIndex() + 1);
        String text = "log entries %d to %d cannot be replayed: %s"
                .formatted(first, entries.runs().getLast().last(), reason);
        return new DataDirectory(log, database, damage, part, entries, Optional.of(text), integrity);
    }

    /**
     * Those of {@code members} that a cluster can be made from, damaged or not; the one that keeps most comes first. Damaged data
     * is left out if undamaged data shows that it is of another cluster.
     */
    public static <T> List<T> byKeptData(List<T> members, Function<T, DataDirectory> data) {
        List<DataDirectory> whole =
                members.stream().map(data).filter(DataDirectory::startable).toList();
        Predicate<DataDirectory> usable = each -> each.startable()
                || (each.part.isPresent() && (whole.isEmpty() || whole.stream().anyMatch(each::mayBeWith)));
        // A log that ends before an entry that is known to be committed lacks writes, whatever its term.
        long committed = members.stream()
                .map(data)
                .filter(usable)
                .mapToLong(DataDirectory::knownCommitted)
                .max()
                .orElse(0);
        Comparator<DataDirectory> order = Comparator.<DataDirectory, Boolean>comparing(
                        each -> each.kept().index() >= committed)
                .thenComparing(DataDirectory::kept)
                .thenComparing(DataDirectory::startable)
                .thenComparingLong(DataDirectory::consistentIndex);
        return members.stream()
                .filter(member -> usable.test(data.apply(member)))
                .sorted(Comparator.comparing(data, order.reversed()))
                .toList();
    }

    /** The last committed entry that it can contribute. A database has only committed entries. */
    private long knownCommitted() {
        return Math.max(consistentIndex(), Math.min(commitIndex(), kept().index()));
    }

    /** Only the log has the ID of the cluster. Without one, the IDs of the members tell. */
    private boolean mayBeWith(DataDirectory other) {
        return clusterId() != 0
                ? clusterId() == other.clusterId()
                : database.stream()
                        .flatMap(found -> found.cluster().members().stream())
                        .anyMatch(member -> member.id() == other.memberId());
    }

    /** The last entry that a cluster made from it has. */
    public LogPosition kept() {
        return part.map(UsablePart::last).orElse(log.last());
    }

    /** Whether it would keep entries that {@code newer}, which has followed a later leader, may have replaced. */
    public boolean mayBeDeposedBy(DataDirectory newer) {
        return kept().term() < newer.lastTerm() && kept().index() > knownCommitted() && !newer.entries.has(kept());
    }

    /** Whether its log lacks entries that were applied to the database of {@code other}. */
    public boolean logEndsBefore(DataDirectory other) {
        return lastIndex() < other.consistentIndex();
    }

    /**
     * Whether a majority of its cluster is among {@code others} and lacks writes that this member has applied. Raft commits an entry
     * only when a majority has it, so those members have lost data. They can elect a leader that overwrites this copy.
     */
    public boolean isAheadOfMajority(List<DataDirectory> others) {
        long behind = others.stream()
                .filter(other -> other.startable() && !other.isLearner() && other.clusterId() == clusterId())
                .filter(other -> other.logEndsBefore(this) && other.highestRevision() < revision())
                .count();
        return startable() && voters() > 1 && behind > voters() / 2;
    }

    /** Whether its log has had files before its last, and its database has applied all their entries. */
    public boolean hasAppliedOlderFiles() {
        long first = LogReader.firstIndex(log.end().file());
        return first > 0 && consistentIndex() >= first - 1;
    }

    /** Whether only the end of its log was read, and no damage was found. */
    public boolean isUnexamined() {
        return startable() && entries.runs().isEmpty();
    }

    /** Whether it is the data of {@code earlier}, has lost nothing since, and gives no reason to read the older files of its log. */
    public boolean continuesCleanly(DataDirectory earlier) {
        return startable()
                && !log.torn()
                && !logEndsBefore(this)
                && hasAppliedOlderFiles()
                && memberId() == earlier.memberId()
                && clusterId() == earlier.clusterId()
                && log.last().compareTo(earlier.log.last()) >= 0
                && consistentIndex() >= earlier.consistentIndex();
    }

    /** Whether etcd can start with it. */
    public boolean startable() {
        return damage.isEmpty();
    }

    /**
     * Whether {@code later} shows that the member {@code name} has been replaced by one with another ID, so that this data has no vote.
     * A member that loses its data again gets its first ID back if it starts with {@code initial-cluster-state: new}. Some releases of etcd 3.5
     * store a member that joined as a learner without its name.
     */
    public boolean isReplacedIn(DataDirectory later, String name) {
        List<Member> members = later.database().stream()
                .flatMap(found -> found.cluster().members().stream())
                .toList();
        return later.startable()
                && later.clusterId() == clusterId()
                && later.listsMembersAfter(this)
                && members.stream().noneMatch(member -> member.id() == memberId())
                && members.stream().anyMatch(member -> member.name().equals(name) || !member.started());
    }

    /** etcd 3.4 does not store the index of a change of the members, so there the number of removals must show it. */
    private boolean listsMembersAfter(DataDirectory earlier) {
        return consistentIndex() > earlier.lastIndex()
                || (lastIndex() > earlier.lastIndex() && removals() >= Math.max(1, earlier.removals()));
    }

    /** Whether its own database no longer lists it. etcd then cannot continue as this member, even with force-new-cluster. */
    public boolean isOfRemovedMember() {
        return removals() > 0
                && voters() > 0
                && database.stream()
                        .flatMap(found -> found.cluster().members().stream())
                        .noneMatch(member -> member.id() == memberId());
    }

    private long removals() {
        return database.map(found -> found.cluster().removed()).orElse(0L);
    }

    public long memberId() {
        return log.memberId();
    }

    public long clusterId() {
        return log.clusterId();
    }

    /** Whether it has the ID of {@code member}, in the cluster with the ID {@code cluster}. */
    public boolean isOf(long cluster, Member member) {
        return clusterId() == cluster && memberId() == member.id();
    }

    public long lastTerm() {
        return log.last().term();
    }

    public long lastIndex() {
        return log.last().index();
    }

    public long commitIndex() {
        return log.commitIndex();
    }

    /** The index of the last entry that was applied to the database; 0 without one. */
    public long consistentIndex() {
        return database.map(found -> found.cluster().consistentIndex()).orElse(0L);
    }

    /** Number of voting members that the cluster had, according to the database; 0 without one. */
    public int voters() {
        return database.stream()
                .flatMap(found -> found.cluster().members().stream())
                .mapToInt(member -> member.learner() ? 0 : 1)
                .sum();
    }

    /** Whether its member is a learner, according to the database. */
    public boolean isLearner() {
        return database.stream()
                .flatMap(found -> found.cluster().members().stream())
                .anyMatch(member -> member.id() == memberId() && member.learner());
    }

    /** The revision of the database, without what the log has on top of it; 0 without a database. */
    public long revision() {
        return database.map(MemberDatabase::revision).orElse(0L);
    }

    /** Without a usable database, the log does not tell at which revision it begins: a restore may have raised that. */
    public boolean knowsRevision() {
        return startable() || part.isPresent();
    }

    /**
     * The highest revision that etcd can reach by applying the rest of the log: each entry adds at most one. It is the exact
     * one where all of them are writes. It is 0 unless {@link #knowsRevision}.
     */
    public long highestRevision() {
        if (!knowsRevision()) {
            return 0;
        }
        long later = part.flatMap(UsablePart::other)
                .map(OtherDatabase::laterWrites)
                .orElse(kept().index() - consistentIndex());
        return revision() + Math.max(0, later);
    }

    /** The entry of its member in its own member list. */
    public Optional<Member> ownEntry() {
        return identity().ownEntry();
    }

    public StoredIdentity identity() {
        return new StoredIdentity(memberId(), clusterId(), database);
    }

    /** Whether it has only what etcd writes at its first start. Those entries have term 1. */
    public boolean hasNeverServed() {
        return startable() && lastTerm() <= 1 && revision() <= 1;
    }
}
