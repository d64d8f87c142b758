package dev.quorate.format.salvage;

import dev.quorate.format.bolt.DamagedException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether a log has led to a commit of a database. IDs and indexes do not tell: a cluster that is restored or created again with the
 * same token has the same IDs, and counts from 1 again.
 */
record LogAgreement(BucketDirectory directory, RevisionTree tree, WriteLog log) {
    private static final int FEWEST_COMPARED = 4;
    private static final int MOST_COMPARED = 32;

    static LogAgreement of(BucketDirectory directory, ScannedFile file, WriteLog log)
            throws IOException, DamagedException {
        return new LogAgreement(directory, RevisionTree.below(directory, file), log);
    }

    /** Whether the log has the last put of the commit, and all entries after the commit. */
    boolean connects() {
        return log.continues(directory.index())
                && !log.isSupersededBy(directory)
                && tree.lastPuts(1).stream()
                        .mapToInt(log::sourceOf)
                        .anyMatch(position ->
                                position >= 0 && log.writes().get(position).index() <= directory.index());
    }

    /** Whether each lacks most of the last puts of the other, although the tree has its end. */
    boolean isForeign(ScannedFile file) {
        List<WriteLog.IndexedWrite> applied = log.writes().reversed().stream()
                .filter(each -> each.index() <= directory.index())
                .filter(each -> each.write().parts().anyMatch(LoggedWrite.PutKey.class::isInstance))
                .limit(MOST_COMPARED)
                .toList();
        List<FoundChange> stored = tree.lastPuts(applied.size());
        if (!tree.hasItsEnd()
                || directory.index() > log.lastIndex()
                || stored.size() < FEWEST_COMPARED
                || 2 * stored.stream().filter(log::mayHaveWritten).count() >= stored.size()) {
            return false;
        }
        Set<Long> indexes = applied.stream().map(WriteLog.IndexedWrite::index).collect(Collectors.toSet());
        return file.lastPuts()
                .filter(log::mayHaveWritten)
                .mapToInt(log::sourceOf)
                .noneMatch(position -> position < 0
                        || indexes.contains(log.writes().get(position).index()));
    }
}
