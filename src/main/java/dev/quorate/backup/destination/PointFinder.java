package dev.quorate.backup.destination;

import dev.quorate.base.time.PointInTime;
import dev.quorate.format.changes.ChangeFileSummary;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.format.changes.SavedRevision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the revision for a time, and the time for a revision, within one series. */
final class PointFinder {

    /** A backup agent that works knows every second that it has all changes. */
    private static final Duration DEFAULT_DOUBT = Duration.ofSeconds(3);

    private final SeriesReader reader;
    private final Series series;
    private Optional<ChangeHeader> header = Optional.empty();
    private long revision;

    /** The last revision that may have been made by the requested time, for all that the backup knows. */
    private long lastUndated;

    private Instant known = Instant.EPOCH;
    private Optional<SavedRevision> next = Optional.empty();

    /** For one question. */
    PointFinder(SeriesReader reader) {
        this.reader = reader;
        this.series = reader.series();
    }

    /**
     * The last revision that was seen by {@code time}, so never one that was made later. Its moment is earlier than {@code time}
     * if the backup agent was not running then.
     */
    RestorePoint at(Instant time) throws InterruptedException {
        series.snapshots().stream()
                .filter(snapshot -> !snapshot.saved().isAfter(time))
                .forEach(snapshot -> reach(snapshot.revision(), snapshot.saved()));
        int index = series.files().isEmpty()
                ? -1
                : Math.max(0, series.last(file -> !file.begun().isAfter(time)));
        if (index >= 0 && !series.name(index).begun().isAfter(time)) {
            revision = Math.max(revision, series.name(index).after());
        }
        while (index >= 0 && next.isEmpty() && known.isBefore(time)) {
            ChangeFileSummary read = scan(index, saved -> !saved.seen().isAfter(time));
            if (next.isEmpty() && known.isBefore(time)) {
                requireWhole(index, read);
            }
            int later = series.last(file -> file.after() <= revision);
            index = later > index ? later : -1;
        }
        boolean exact = next.isPresent() ? known.plus(DEFAULT_DOUBT).isAfter(time) : !known.isBefore(time);
        RestorePoint point = point(exact ? time : known);
        return exact || next.isEmpty()
                ? point
                : point.refused(
                        "cannot determine the revision at %s: the backup did not record the times of the changes between %s and %s"
                                .formatted(
                                        PointInTime.text(time),
                                        PointInTime.text(known),
                                        PointInTime.text(next.get().seen())),
                        "instead of --at, use --rev with a revision from %d (none of these changes) to %d (all of them)"
                                .formatted(revision, lastUndated));
    }

    /** Empty if the series ends before {@code wanted}. */
    Optional<RestorePoint> atRevision(long wanted) throws InterruptedException {
        int index = Math.min(
                Math.max(0, series.last(file -> file.after() < wanted)),
                series.files().size() - 1);
        Optional<SnapshotName> snapshot = series.snapshots().stream()
                .filter(each -> each.revision() == wanted)
                .findFirst();
        if (index >= 0) {
            ChangeFileSummary read = scan(index, saved -> saved.revision() <= wanted);
            if (revision < wanted && snapshot.isEmpty()) {
                requireWhole(index, read);
            }
        }
        snapshot.ifPresent(found -> reach(wanted, found.saved()));
        return revision == wanted || snapshot.isPresent() ? Optional.of(withRevision(wanted)) : Optional.empty();
    }

    private RestorePoint withRevision(long wanted) {
        revision = wanted;
        return point(known);
    }

    /** Whether the last answer was the end of the series. */
    boolean reachedEnd() {
        return next.isEmpty();
    }

    private ChangeFileSummary scan(int index, Predicate<SavedRevision> included) throws InterruptedException {
        ChangeFileSummary read = reader.read(index, Optional.of(batch -> {
            for (SavedRevision saved : batch.revisions()) {
                if (next.isEmpty() && (saved.revision() <= revision || included.test(saved))) {
                    reach(saved.revision(), saved.seen());
                } else if (next.isEmpty()) {
                    next = Optional.of(saved);
                    reach(revision, saved.notBefore());
                }
                if (next.filter(first -> !saved.notBefore().isAfter(first.notBefore()))
                        .isPresent()) {
                    lastUndated = saved.revision();
                }
            }
            if (next.isEmpty()) {
                reach(batch.position().revision(), batch.position().complete());
            }
        }));
        header = header.or(read::header);
        return read;
    }

    private void reach(long reached, Instant time) {
        revision = Math.max(revision, reached);
        known = time.isAfter(known) ? time : known;
    }

    private void requireWhole(int index, ChangeFileSummary read) throws InterruptedException {
        Optional<String> problem = reader.continues(index, read) ? Optional.empty() : reader.problemAfter(index, read);
        if (problem.isPresent()) {
            reach(series.name(index).after(), series.name(index).begun());
            throw RestorePoint.brokenAfter(problem.get(), revision, known);
        }
    }

    private RestorePoint point(Instant moment) {
        RestorePoint point = new RestorePoint(
                series.id(),
                header.map(ChangeHeader::clusterId).orElse(0L),
                header.map(ChangeHeader::cluster).orElse(""),
                revision,
                moment,
                List.of());
        Optional<SnapshotName> base = series.snapshots().reversed().stream()
                .filter(snapshot -> snapshot.revision() <= revision)
                .findFirst()
                .filter(snapshot -> series.usesFailedChanges(snapshot, revision));
        if (base.isEmpty()) {
            return point;
        }
        SnapshotName after = series.snapshots().get(series.snapshots().indexOf(base.get()) + 1);
        return point.refused(
                "revision %d cannot be restored: the saved changes between revisions %d and %d failed the backup's self-check"
                        .formatted(revision, base.get().revision(), after.revision()),
                "use the snapshot before them with --rev %d (saved %s), or the one after them with --rev %d (saved %s)"
                        .formatted(
                                base.get().revision(),
                                PointInTime.text(base.get().saved()),
                                after.revision(),
                                PointInTime.text(after.saved())));
    }
}
