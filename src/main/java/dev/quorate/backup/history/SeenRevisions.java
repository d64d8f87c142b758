package dev.quorate.backup.history;

import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.undo.UndoJournal;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The revisions whose times this machine knows without a continuous backup: from checks, its own writes and its snapshots. */
public record SeenRevisions(SizeLog sizes, UndoJournal journal, SnapshotDirectory snapshots) {

    /** @param present the last sighting of the history that is read */
    RevisionEstimate at(Instant time, long clusterId, List<RevisionBounds> more, RevisionBounds present) {
        Stream<RevisionBounds> checked =
                sizes.of(clusterId).stream().map(entry -> RevisionBounds.inSecond(entry.time(), entry.revision()));
        Stream<RevisionBounds> written = journal.times(clusterId).entrySet().stream()
                .map(write -> RevisionBounds.made(write.getValue(), write.getKey()));
        Stream<RevisionBounds> saved = snapshots.kept().stream()
                .flatMap(snapshot -> snapshot.manifest().stream())
                .filter(manifest -> manifest.clusterId().equals(Long.toHexString(clusterId)))
                .map(RevisionBounds::of);
        return RevisionEstimate.of(
                time,
                Stream.of(checked, written, saved, more.stream())
                        .flatMap(some -> some)
                        .toList(),
                present);
    }
}
