package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.RebuiltSnapshot;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The destination of a continuous backup, as it was when it was opened. Closing it deletes all copies that it made. */
public final class BackupDestination implements AutoCloseable {

    /** Later than any change. */
    private static final Instant END_OF_TIME = Instant.parse("9999-01-01T00:00:00Z");

    private final StateDirectory stateDirectory;
    private final DestinationFiles files;
    private final List<Series> series;
    private final List<EmptiedSeries> emptied;

    /**
     * A snapshot that was made of a destination.
     *
     * @param base when the snapshot was saved that it has its users and roles from
     * @param warnings about damaged snapshots, in place of which an older one was used
     */
    public record Rebuilt(SnapshotFile file, Instant base, List<String> warnings) {}

    /** @throws OperatorException if {@code storage} cannot be read */
    public BackupDestination(SnapshotStorage storage, StateDirectory stateDirectory) throws InterruptedException {
        Set<String> names = storage.names();
        this.series = Series.among(names);
        this.emptied = EmptiedSeries.among(names);
        this.files = new DestinationFiles(storage, stateDirectory);
        this.stateDirectory = stateDirectory;
        if (series.isEmpty()) {
            storage.requireDecryptable();
        }
    }

    /** As an operator types it. */
    public String location() {
        return files.storage().location("");
    }

    /** Whether no backup agent has ever saved anything here. */
    public boolean isEmpty() {
        return series.isEmpty();
    }

    /** Where the newest series ends; empty if there is none, or if none of its change files can be read. */
    public Optional<SeriesEnd> end() throws InterruptedException {
        return isEmpty() ? Optional.empty() : reader(series.getLast()).end();
    }

    /** The newest series, if there is one. */
    public Optional<Series> newest() {
        return isEmpty() ? Optional.empty() : Optional.of(series.getLast());
    }

    /** What can be restored, from the names of the files and the ends of the series. */
    public DestinationSurvey survey() throws InterruptedException {
        return new SpanFinder(files, Optional.empty()).survey(series);
    }

    /** What can be restored, from reading every file and comparing each snapshot with the changes before it. */
    public DestinationSurvey verify() throws InterruptedException {
        requireBackup();
        try (BackupKeys keys = new BackupKeys(stateDirectory)) {
            return new SpanFinder(files, Optional.of(keys)).survey(series);
        }
    }

    /** Whether {@code span} is of a cluster that has lost most of its data after {@code since}. */
    public boolean isEmptied(Span span, Instant since) {
        return emptied.stream()
                .anyMatch(loss -> loss.before().saved().isAfter(since)
                        && !loss.follows(span.first().series()));
    }

    /** All series, the oldest first. */
    public List<Series> series() {
        return series;
    }

    /** Where {@code one} ends; empty if none of its change files can be read. */
    public Optional<SeriesEnd> end(Series one) throws InterruptedException {
        return reader(one).end();
    }

    /** Compares the snapshots of this destination with its changes and with a cluster. */
    public SeriesComparison comparison(Series one, BackupKeys keys) {
        return new SeriesComparison(reader(one), keys);
    }

    /** @throws OperatorException if there is no backup, or a file at its end is damaged or missing */
    public RestorePoint latest() throws InterruptedException {
        requireBackup();
        RestorePoint point = new PointFinder(reader(series.getLast())).at(END_OF_TIME);
        if (series.size() == 1) {
            return point;
        }
        Series earlier = series.reversed().stream()
                .filter(each -> !emptied.isEmpty() && emptied.getFirst().follows(each.id()))
                .findFirst()
                .orElse(series.get(series.size() - 2));
        return reader(earlier)
                .end()
                .map(SeriesEnd::position)
                .filter(before -> !emptied.isEmpty() || before.revision() > point.revision())
                .map(before -> afterLoss(point, before))
                .orElse(point);
    }

    /** The latest state is not a safe default while it lacks most of the history. */
    private static RestorePoint afterLoss(RestorePoint point, BackupPosition before) {
        String loss = "the cluster had already lost data at its latest point; the backup also contains "
                + RestorePoint.text(before.revision(), before.complete());
        return DataLoss.isEmptied(before.revision(), point.revision())
                ? point.refused(
                        loss,
                        "add --rev %d for the data from before the loss, or --rev %d for the latest point"
                                .formatted(before.revision(), point.revision()))
                : point.warning(loss);
    }

    /**
     * The state at {@code time}, without any change that was made later. Shortly after the end of the backup it is the latest one,
     * with a warning. See also {@link RestorePoint#refusal}.
     *
     * @throws OperatorException if {@code time} is before the backup or in a gap, or a file is damaged or missing
     */
    public RestorePoint at(Instant time) throws InterruptedException {
        requireBackup();
        return new TimeLookup(files, series).at(time);
    }

    /**
     * The state at {@code revision}, from the newest series that has it.
     *
     * @throws OperatorException if none has it, or a file is damaged or missing
     */
    public RestorePoint atRevision(long revision) throws InterruptedException {
        requireBackup();
        for (Series each : series.reversed()) {
            Optional<RestorePoint> found = each.first().revision() <= revision
                    ? new PointFinder(reader(each)).atRevision(revision)
                    : Optional.empty();
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                "%s does not contain revision %d; it contains revisions %s"
                        .formatted(
                                location(),
                                revision,
                                survey().spans().stream()
                                        .map(span -> span.firstRevision() + " to " + span.lastRevision())
                                        .collect(Collectors.joining(", "))),
                "to see the times of these revisions, run: snapshot list " + Quoting.of(location()));
    }

    /**
     * Makes a snapshot with the keys at {@code point}, without their history. The file exists until this destination is closed.
     *
     * @throws OperatorException if a file that is needed is damaged or missing
     */
    public Rebuilt snapshot(RestorePoint point) throws InterruptedException {
        SeriesReader reader = reader(point.series());
        List<String> problems = new ArrayList<>();
        for (SnapshotName base : bases(reader.series(), point)) {
            try {
                SnapshotFile file = files.verified(base);
                return new Rebuilt(
                        rebuild(file, ChangeChain.of(reader, base, point.revision()), point), base.saved(), problems);
            } catch (DamagedException e) {
                problems.add(e.what());
            }
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                (problems.isEmpty() ? reader.missingSnapshot() : String.join("\n", problems)) + "\n"
                        + verify().latest(),
                "restore that file from a copy, or choose another point; to list the available points,"
                        + " run: snapshot verify " + Quoting.of(location()));
    }

    /** The best first. Users and roles change without a new revision, so one that was saved after the point comes last. One from before a failed self-check does not replace one from after it. */
    private static List<SnapshotName> bases(Series series, RestorePoint point) {
        return series.snapshots().reversed().stream()
                .filter(snapshot -> snapshot.revision() <= point.revision())
                .filter(snapshot -> series.mismatches().stream()
                        .noneMatch(failed ->
                                snapshot.revision() < failed.revision() && failed.revision() <= point.revision()))
                .sorted(Comparator.comparing(snapshot -> snapshot.saved().isAfter(point.moment())))
                .toList();
    }

    private SnapshotFile rebuild(SnapshotFile base, ChangeChain changes, RestorePoint point) {
        Path target = files.work().resolve("revision-" + point.revision() + ".db");
        try (BoltDatabase database = base.open()) {
            Files.deleteIfExists(target);
            RebuiltSnapshot.write(database, changes, point.revision(), target);
            return new SnapshotFile(target);
        } catch (DamagedException e) {
            throw SnapshotFaults.damaged(base.path(), e);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(target, e);
        }
    }

    /** The last point of the series {@code id}. */
    RestorePoint latestOf(Instant id) throws InterruptedException {
        return new PointFinder(reader(id)).at(END_OF_TIME);
    }

    private SeriesReader reader(Instant id) {
        return reader(
                series.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow());
    }

    private SeriesReader reader(Series one) {
        return new SeriesReader(files, one);
    }

    private void requireBackup() {
        if (isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    location() + " does not contain a continuous backup",
                    "specify a destination that snapshot follow writes to; to use a single snapshot, specify one of"
                            + " the files that this command shows: snapshot list " + Quoting.of(location()));
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
