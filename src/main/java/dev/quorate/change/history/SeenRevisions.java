package dev.quorate.change.history;

import dev.quorate.change.snapshot.SnapshotFolder;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.undo.UndoJournal;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The revisions whose times this machine knows without a continuous backup: from checks, its own writes and its snapshots. */
public record SeenRevisions(SizeLog sizes, UndoJournal journal, SnapshotFolder snapshots) {

    /** @param present the last sighting of the history that is read */
    RevisionEstimate at(Instant time, long clusterId, List<Sighting> more, Sighting present) {
        Stream<Sighting> checked =
                sizes.of(clusterId).stream().map(entry -> Sighting.inSecond(entry.time(), entry.revision()));
        Stream<Sighting> written = journal.times(clusterId).entrySet().stream()
                .map(write -> Sighting.made(write.getValue(), write.getKey()));
        Stream<Sighting> saved = snapshots.kept().stream()
                .flatMap(snapshot -> snapshot.manifest().stream())
                .filter(manifest -> manifest.clusterId().equals(Long.toHexString(clusterId)))
                .map(Sighting::of);
        return RevisionEstimate.of(
                time,
                Stream.of(checked, written, saved, more.stream())
                        .flatMap(some -> some)
                        .toList(),
                present);
    }
}
