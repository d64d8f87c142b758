package dev.quorate.backup.agent;

import dev.quorate.backup.destination.ChangeFileName;
import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.format.changes.BackupPosition;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Where a backup agent goes on.
 *
 * @param last the series, the number of its last change file or 0, and the last revision that is saved
 * @param gap see {@link ChangeHeader#gap}
 * @param whole whether the newest snapshot leads to that revision
 */
record Continuation(
        SeriesSnapshots.Taken snapshot, ChangeFileName last, BackupPosition position, String gap, boolean whole) {

    /**
     * At the first snapshot of a series.
     *
     * @param begun when the snapshot was requested
     */
    static Continuation after(SeriesSnapshots.Taken snapshot, Instant begun, String gap) {
        SnapshotName name = snapshot.name();
        return new Continuation(
                snapshot,
                new ChangeFileName(name.series(), 0, name.revision(), name.saved()),
                new BackupPosition(name.revision(), begun, BackupPosition.UNKNOWN, snapshot.access()),
                gap,
                true);
    }

    /** @throws GapException if the series cannot be continued */
    static Continuation of(Series series, Optional<SeriesEnd> found) {
        if (series.snapshots().isEmpty()) {
            throw new GapException("the earlier snapshots were missing");
        }
        SeriesEnd end = found.orElseThrow(() -> new GapException("none of the earlier change files could be read"));
        ChangeFileName last = series.files().getLast().name();
        return new Continuation(
                new SeriesSnapshots.Taken(
                        series.snapshots().getLast(),
                        end.header().clusterId(),
                        end.position().access()),
                new ChangeFileName(series.id(), last.number(), end.position().revision(), last.begun()),
                end.position(),
                end.header().gap(),
                series.reachesItsEnd() && end.problem().isEmpty());
    }

    Continuation needingSnapshot() {
        return new Continuation(snapshot, last, position, gap, false);
    }

    /** The latest time that the series has recorded. */
    Instant latestTime() {
        return Collections.max(
                List.of(position.complete(), last.begun(), snapshot.name().saved()));
    }
}
