package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.ScheduledSnapshots;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.destination.Span;
import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the snapshots of a directory, with the spans of its continuous backup. */
record SnapshotListing(ContinuousBackups backups) {

    /** Without {@code directory}, also the scheduled snapshots and the continuous backups of the cluster in use. */
    void print(Invocation invocation, Optional<String> directory) throws InterruptedException {
        SnapshotStorage storage = backups.locations().directory(directory);
        List<SnapshotLocations.Found> snapshots =
                new ArrayList<>(SnapshotLocations.Found.all(storage, storage.newestFirst()));
        List<String> caption = new ArrayList<>();
        List<Span> spans = List.of();
        try (BackupDestination destination = new BackupDestination(storage, backups.stateDirectory())) {
            if (!destination.isEmpty()) {
                DestinationSurvey survey = destination.survey();
                spans = survey.spans();
                caption.addAll(new SpansView(survey).lines(destination.location()));
                caption.addAll(doubts(destination, snapshots));
            }
        }
        if (directory.isEmpty()) {
            ScheduledSnapshots scheduled = backups.locations().scheduled();
            scheduled.problems().forEach(problem -> invocation.note("warning: " + problem));
            snapshots.addAll(scheduled.found());
            backups.locations().directoryPath().rememberScheduled(scheduled.names());
            savedElsewhere()
                    .filter(found -> snapshots.stream()
                            .map(SnapshotLocations.Found::location)
                            .noneMatch(found.location()::equals))
                    .ifPresent(snapshots::add);
            snapshots.sort(Comparator.comparing(SnapshotLocations.Found::snapshot, StoredSnapshot.NEWEST_FIRST));
            for (String known : backups.known().all()) {
                caption.addAll(known.equals(storage.location("")) ? List.of() : spansOf(known));
            }
        }
        invocation.print(new StoredSnapshotsView(
                entries(invocation, storage, snapshots), spans, caption, invocation.format() == OutputFormat.AUTO));
    }

    /** The periods are found by the names of the files. A truncated snapshot has its name, but no longer matches its manifest. */
    private static List<String> doubts(BackupDestination destination, List<SnapshotLocations.Found> listed) {
        Set<String> whole = listed.stream()
                .map(SnapshotLocations.Found::snapshot)
                .filter(snapshot -> snapshot.manifest().isPresent())
                .map(StoredSnapshot::name)
                .collect(Collectors.toSet());
        return destination.series().stream()
                .flatMap(series -> series.snapshots().stream())
                .map(SnapshotName::text)
                .filter(name -> !whole.contains(name))
                .map(name -> "warning: %s has no matching manifest, and may be damaged; check with: snapshot verify %s"
                        .formatted(name, Quoting.of(destination.location())))
                .toList();
    }

    /** A snapshot outside {@code listed} gets its whole location as its name. */
    private List<StoredSnapshotsView.Entry> entries(
            Invocation invocation, SnapshotStorage listed, List<SnapshotLocations.Found> snapshots)
            throws InterruptedException {
        List<StoredSnapshot> all =
                snapshots.stream().map(SnapshotLocations.Found::snapshot).toList();
        Optional<RevisionRecord> record = backups.locations().directoryPath().revisionRecord();
        List<DataLoss> losses = DataLoss.among(all).stream()
                .filter(loss -> loss.empties(loss.after(), record))
                .toList();
        losses.forEach(loss -> invocation.note("warning: " + loss.text() + "; the last snapshot before this loss is "
                + loss.before().name()));
        Set<String> names =
                all.stream().allMatch(snapshot -> snapshot.manifest().isPresent()) ? Set.of() : listed.names();
        List<StoredSnapshotsView.Entry> entries = new ArrayList<>();
        for (SnapshotLocations.Found found : snapshots) {
            StoredSnapshot snapshot = found.snapshot();
            boolean inListed = found.storage().equals(listed);
            String warning = losses.stream().anyMatch(loss -> loss.empties(snapshot, record))
                    ? "saved after a loss of data"
                    : "";
            if (inListed && snapshot.manifest().isEmpty() && names.contains(snapshot.manifestName())) {
                warning = "does not match its manifest";
            }
            entries.add(new StoredSnapshotsView.Entry(found, inListed ? snapshot.name() : found.location(), warning));
        }
        return entries;
    }

    private List<String> spansOf(String known) throws InterruptedException {
        try (BackupDestination destination = backups.open(known)) {
            return new SpansView(destination.survey()).lines(known);
        } catch (OperatorException e) {
            return List.of("warning: cannot read the continuous backup in " + known + ": "
                    + e.failure().what());
        }
    }

    private Optional<SnapshotLocations.Found> savedElsewhere() {
        return backups.locations()
                .directoryPath()
                .sessions()
                .current()
                .cluster()
                .flatMap(name -> new SavedElsewhere(
                                new ClusterDirectory(backups.stateDirectory().cluster(name)))
                        .stillOf(name))
                .map(found -> new SnapshotLocations.Found(
                        new LocalStorage(found.file().resolveSibling("")), found));
    }
}
