package dev.quorate.format.datadir;

import dev.quorate.format.store.StoredCluster;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What can be saved of a data directory that etcd cannot start with: its database, the entries of its log that follow the
 * database, or both.
 *
 * @param applied the index of the last entry in the database; 0 if the database is not used, and the log has all entries from
 *     the first
 * @param last the last entry that is kept. Its term is 0 if only a database of etcd 3.4 is left
 * @param other the database that is used in place of its own
 * @param rebuilt the file on this machine that is used in its place, and was made from its undamaged pages, or from those of {@code other}
 */
public record UsablePart(
        long applied, LogPosition last, LogEntries entries, Optional<OtherDatabase> other, Optional<Path> rebuilt) {

    public UsablePart(long applied, LogPosition last, LogEntries entries) {
        this(applied, last, entries, Optional.empty(), Optional.empty());
    }

    /**
     * Empty if nothing can be saved.
     *
     * @param database empty unless it is undamaged
     */
    static Optional<UsablePart> of(Optional<MemberDatabase> database, LogContents log) {
        LogEntries entries = log.entries();
        Optional<UsablePart> fromDatabase = database.map(MemberDatabase::cluster)
                .filter(stored -> stored.consistentIndex() > 0)
                .map(stored -> new UsablePart(
                        stored.consistentIndex(),
                        entries.endAfter(stored.consistentIndex())
                                .filter(_ -> !entries.areSupersededBy(stored))
                                .orElseGet(() -> end(stored, log)),
                        entries));
        return fromDatabase.or(
                () -> entries.endAfter(0).filter(_ -> !log.isRestored()).map(last -> new UsablePart(0, last, entries)));
    }

    /** Before 3.5, the database does not have the term. */
    private static LogPosition end(StoredCluster stored, LogContents log) {
        long term = Math.max(stored.term(), log.entries().termOf(stored.consistentIndex()));
        return new LogPosition(term, stored.consistentIndex());
    }

    public boolean usesDatabase() {
        return applied > 0;
    }

    public boolean usesLog() {
        return last.index() > applied;
    }

    /** Whether its database was rebuilt from the damaged one of {@code member}, which is another member. */
    public boolean isRebuiltFrom(String member) {
        return rebuilt.isPresent()
                && other.filter(found -> found.name().equals(member)).isPresent();
    }

    /** {@code its database and its log up to index 812}. */
    public String text() {
        if (other.isPresent()) {
            return "its log up to index %d on top of %s, which regains %s"
                    .formatted(last.index(), other.get().text(), other.get().gain());
        }
        if (!usesDatabase()) {
            return "its log up to index " + last.index();
        }
        String database = rebuilt.isPresent() ? "a database rebuilt from its undamaged pages" : "its database";
        return usesLog() ? database + " and its log up to index " + last.index() : database;
    }
}
