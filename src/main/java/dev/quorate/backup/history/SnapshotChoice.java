package dev.quorate.backup.history;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.base.time.PointInTime;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.output.Quoting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the keys of a time or a revision in a snapshot, in a directory of snapshots, or in a continuous backup. */
public record SnapshotChoice(ContinuousBackups backups, SeenRevisions seen, Clock clock) {

    /**
     * With neither {@code at} nor {@code revision}, the latest keys that {@code word} has.
     *
     * @param notes are told what is used, and how exact that is
     */
    public SnapshotPast of(String word, Optional<PointInTime> at, Optional<Long> revision, Consumer<String> notes)
            throws InterruptedException {
        PointFlags.requireOne(at, revision);
        Optional<Instant> time = at.map(typed -> typed.instant(clock));
        if (backups.isDestination(word)) {
            BackupDestination destination = backups.open(word);
            if (!destination.isEmpty() || time.isEmpty()) {
                return fromDestination(destination, time, revision, notes);
            }
            destination.close();
            return fromDirectory(word, time.get(), notes);
        }
        if (time.isPresent() && Files.isDirectory(Path.of(word))) {
            return fromDirectory(word, time.get(), notes);
        }
        OpenedSnapshot opened = time.isPresent()
                ? backups.locations().directoryPath().open(word)
                : backups.locations().open(word);
        try {
            Path stored = opened.file().shown();
            long wanted =
                    time.isPresent() ? revisionIn(new SnapshotFile(stored), time.get(), notes) : revision.orElse(0L);
            return new SnapshotPast(stored.toString(), opened.file(), wanted, opened::close);
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private static SnapshotPast fromDestination(
            BackupDestination destination, Optional<Instant> time, Optional<Long> revision, Consumer<String> notes)
            throws InterruptedException {
        try {
            return SnapshotPast.of(destination, PointFlags.point(destination, time, revision), notes);
        } catch (RuntimeException | InterruptedException e) {
            destination.close();
            throw e;
        }
    }

    /** The last snapshot that was saved by {@code time}. */
    private SnapshotPast fromDirectory(String word, Instant time, Consumer<String> notes) throws InterruptedException {
        SnapshotStorage storage = backups.locations().directory(word);
        List<StoredSnapshot> before = storage.newestFirst().stream()
                .filter(snapshot -> !snapshot.saved().isAfter(time))
                .toList();
        String list = "run 'snapshot list " + Quoting.of(word) + "' and specify one of the snapshots";
        if (before.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING, word + " has no snapshot from before " + PointInTime.text(time), list);
        }
        if (before.stream()
                        .map(StoredSnapshot::cluster)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .count()
                > 1) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, word + " contains snapshots of several clusters", list);
        }
        StoredSnapshot last = before.getFirst();
        String name = storage.location(last.name());
        notes.accept(older(name, last.saved(), time));
        OpenedSnapshot opened = OpenedSnapshot.fetched(storage, last, backups.stateDirectory());
        return new SnapshotPast(name, opened.file(), 0, opened::close);
    }

    /** A snapshot has the history that its member had, so it can show an earlier time than its own. */
    private long revisionIn(SnapshotFile file, Instant time, Consumer<String> notes) {
        SnapshotManifest manifest = SnapshotFaults.reading(file.path(), () -> StoredSnapshot.of(file.path()))
                .manifest()
                .filter(found -> found.clusterId().matches("\\p{XDigit}{1,16}"))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.MISSING,
                        file.path() + " has no manifest that records when it was saved and from which cluster",
                        "omit --at, or use --rev"));
        if (!manifest.saved().isAfter(time)) {
            notes.accept(older(file.path().toString(), manifest.saved(), time));
            return 0;
        }
        long clusterId = Long.parseUnsignedLong(manifest.clusterId(), 16);
        RevisionEstimate estimate = seen.at(time, clusterId, List.of(), RevisionBounds.of(manifest));
        if (!estimate.isExact()) {
            throw estimate.refusal("");
        }
        notes.accept(estimate.text());
        return estimate.revision();
    }

    private static String older(String name, Instant saved, Instant time) {
        return "%s was saved at %s, %s before the requested time. It does not contain later changes"
                .formatted(name, PointInTime.text(saved), DurationText.rough(Duration.between(saved, time)));
    }
}
