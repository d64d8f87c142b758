package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotLineage;
import dev.quorate.session.StateDirectory;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether a snapshot is the last one from before a loss of data, by comparing its contents with those of the next one. Pruning
 * records the answer in an empty file, which {@code scheduled-snapshot.sh} also writes and respects.
 *
 * @param newestFirst all snapshots that can follow one another
 */
record LossCheck(SnapshotStorage storage, List<StoredSnapshot> newestFirst, StateDirectory stateDirectory) {

    enum Verdict {
        CONTINUED,
        LOSS,
        /** A file is damaged, or there is no room to unpack it. */
        UNKNOWN
    }

    static String marker(StoredSnapshot snapshot) {
        return snapshot.name() + ".before-loss";
    }

    /** Those of {@code expired} that must stay, each with the reason. The storage has the files {@code names}. */
    Map<StoredSnapshot, Verdict> toKeep(List<StoredSnapshot> expired, Set<String> names) throws InterruptedException {
        Map<StoredSnapshot, Verdict> kept = new LinkedHashMap<>();
        for (StoredSnapshot snapshot : expired) {
            Verdict verdict = names.contains(marker(snapshot)) ? Verdict.LOSS : of(snapshot);
            if (verdict != Verdict.CONTINUED) {
                kept.put(snapshot, verdict);
            }
        }
        return kept;
    }

    private Verdict of(StoredSnapshot snapshot) throws InterruptedException {
        Optional<Instant> series = seriesOf(snapshot);
        for (StoredSnapshot next : successors(snapshot)) {
            Verdict verdict =
                    series.isPresent() && series.equals(seriesOf(next)) ? Verdict.CONTINUED : compare(snapshot, next);
            if (verdict != Verdict.UNKNOWN) {
                return verdict;
            }
        }
        return Verdict.UNKNOWN;
    }

    /** The next one, and another in case that is damaged. Another member may be a little behind, which is no loss. */
    private List<StoredSnapshot> successors(StoredSnapshot snapshot) {
        return newestFirst.subList(0, newestFirst.indexOf(snapshot)).reversed().stream()
                .filter(next -> next.origin().equals(snapshot.origin()))
                .filter(next -> seriesOf(next).isPresent() || seriesOf(snapshot).isEmpty())
                .filter(next ->
                        next.revision() >= snapshot.revision() || member(next).equals(member(snapshot)))
                .limit(2)
                .toList();
    }

    /** The changes after the last snapshot of a series are deleted with it, so it is the end of the series that counts. */
    private Verdict compare(StoredSnapshot snapshot, StoredSnapshot next) throws InterruptedException {
        Optional<Instant> series = seriesOf(snapshot);
        try (OpenedSnapshot newer = OpenedSnapshot.fetched(storage, next, stateDirectory)) {
            if (series.isPresent()) {
                try (BackupDestination destination = new BackupDestination(storage, stateDirectory)) {
                    return verdict(
                            destination
                                    .snapshot(destination.latestOf(series.get()))
                                    .file(),
                            newer);
                }
            }
            try (OpenedSnapshot older = OpenedSnapshot.fetched(storage, snapshot, stateDirectory)) {
                return verdict(older.file(), newer);
            }
        } catch (OperatorException e) {
            Tolerated.failure("compare " + snapshot.name() + " with " + next.name(), e);
            return Verdict.UNKNOWN;
        }
    }

    private static Verdict verdict(SnapshotFile older, OpenedSnapshot newer) {
        return SnapshotLineage.continues(older, newer.file()) ? Verdict.CONTINUED : Verdict.LOSS;
    }

    private static String member(StoredSnapshot snapshot) {
        return snapshot.manifest().map(SnapshotManifest::member).orElse("");
    }

    private static Optional<Instant> seriesOf(StoredSnapshot snapshot) {
        return SnapshotName.parse(snapshot.name()).map(SnapshotName::series);
    }
}
