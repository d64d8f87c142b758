package dev.quorate.format.datadir;

import dev.quorate.format.store.StoredCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Which entries a write-ahead log has. A term and an index identify an entry: one that a later leader has replaced is still in
 * the files, but not here.
 *
 * @param runs in the order of their indexes
 */
public record LogEntries(List<Run> runs) {

    public LogEntries {
        runs = List.copyOf(runs);
    }

    /** The entries of one term from index {@code first} to {@code last}. */
    public record Run(long term, long first, long last) {}

    boolean has(LogPosition entry) {
        return runs.stream()
                .anyMatch(run ->
                        run.term() == entry.term() && run.first() <= entry.index() && entry.index() <= run.last());
    }

    public long count() {
        return runs.stream().mapToLong(run -> run.last() - run.first() + 1).sum();
    }

    public boolean hasIndex(long index) {
        return endAfter(index - 1).isPresent();
    }

    /** The last of the entries that follow {@code index} without a gap; empty if the next one is missing. */
    Optional<LogPosition> endAfter(long index) {
        Optional<LogPosition> end = Optional.empty();
        long next = index + 1;
        for (Run run : runs) {
            if (run.first() <= next && next <= run.last()) {
                end = Optional.of(new LogPosition(run.term(), run.last()));
                next = run.last() + 1;
            }
        }
        return end;
    }

    /**
     * The index of the first of the entries that lead to {@code entry} without a gap; empty if that is missing.
     *
     * @param entry its term is 0 if only its index is known
     */
    OptionalLong startBefore(LogPosition entry) {
        if (!(entry.term() == 0 ? hasIndex(entry.index()) : has(entry))) {
            return OptionalLong.empty();
        }
        long first = entry.index();
        for (Run run : runs.reversed()) {
            if (run.first() < first && run.last() >= first - 1) {
                first = run.first();
            }
        }
        return OptionalLong.of(first);
    }

    /** The term of the last entry up to {@code index}; 0 without one. */
    long termOf(long index) {
        return runs.stream()
                .filter(run -> run.first() <= index)
                .mapToLong(Run::term)
                .max()
                .orElse(0);
    }

    /**
     * Whether {@code database} has applied an entry of a later leader in place of one of these. The entries from there on were never
     * committed. The opposite is harmless: {@code --force-new-cluster} can replace entries that the database already has.
     */
    public boolean areSupersededBy(StoredCluster database) {
        long applied = database.consistentIndex();
        return hasIndex(applied) && termOf(applied) < LogCheck.term(database);
    }

    /** Takes the records in the order in which they were written. */
    static final class Builder {

        private final List<Run> runs = new ArrayList<>();

        void entry(LogPosition entry) {
            long index = entry.index();
            while (!runs.isEmpty() && runs.getLast().first() >= index) {
                runs.removeLast();
            }
            if (runs.isEmpty() || runs.getLast().last() < index - 1) {
                runs.add(new Run(entry.term(), index, index));
                return;
            }
            Run before = runs.removeLast();
            if (before.term() == entry.term()) {
                runs.add(new Run(before.term(), before.first(), index));
            } else {
                runs.add(new Run(before.term(), before.first(), index - 1));
                runs.add(new Run(entry.term(), index, index));
            }
        }

        /** Raft drops a log that contradicts the leader's snapshot. */
        void snapshot(LogPosition snapshot) {
            if (runs.stream()
                    .anyMatch(run -> run.term() != snapshot.term()
                            && run.first() <= snapshot.index()
                            && snapshot.index() <= run.last())) {
                runs.clear();
            }
        }

        LogEntries build() {
            return new LogEntries(runs);
        }
    }
}
