package dev.quorate.backup.destination;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeFileSummary;
import dev.quorate.format.snapshot.SnapshotFile;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Finds the spans of a destination. */
final class SpanFinder {

    /** How many change files are fetched at once. */
    private static final int AT_ONCE = 32;

    private final DestinationFiles destination;
    private final Optional<BackupKeys> keys;
    private final boolean thorough;
    private final SequencedMap<String, SelfCheckResult> checks = new LinkedHashMap<>();
    private final Set<SnapshotName> mismatches = new HashSet<>();
    private final List<Span> spans = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private String gap = "";

    /**
     * @param keys if present, every file is read and each snapshot is compared with the changes before it; otherwise only those
     *     files are read at which the names show an end
     */
    SpanFinder(DestinationFiles destination, Optional<BackupKeys> keys) {
        this.destination = destination;
        this.keys = keys;
        this.thorough = keys.isPresent();
    }

    DestinationSurvey survey(List<Series> all) throws InterruptedException {
        for (Series series : all) {
            SeriesReader reader = new SeriesReader(destination, series);
            gap = reader.end()
                    .map(end -> end.header().gap())
                    .filter(text -> !text.isEmpty())
                    .orElse("the backup was restarted from a new snapshot");
            follow(reader, usableSnapshots(reader));
        }
        return new DestinationSurvey(List.copyOf(spans), List.copyOf(problems), checks);
    }

    private Deque<SnapshotName> usableSnapshots(SeriesReader reader) throws InterruptedException {
        Series series = reader.series();
        series.missing().forEach(name -> problems.add(reader.location(name.text()) + " is missing"));
        if (series.snapshots().isEmpty() && series.missing().isEmpty()) {
            problems.add(reader.missingSnapshot());
        }
        Deque<SnapshotName> usable = new ArrayDeque<>();
        for (SnapshotName name : series.snapshots()) {
            try {
                SelfCheckResult found = keys.isPresent() ? verify(reader, name, keys.get()) : SelfCheckResult.UNKNOWN;
                if (found == SelfCheckResult.FAILED || series.check(name) == SelfCheckResult.FAILED) {
                    mismatches.add(name);
                    problems.add(SelfCheckResult.FAILED.describe(reader.location(name.text())));
                }
                usable.add(name);
            } catch (DamagedException e) {
                problems.add(e.what());
            }
        }
        return usable;
    }

    private SelfCheckResult verify(SeriesReader reader, SnapshotName name, BackupKeys loaded)
            throws InterruptedException, DamagedException {
        destination.discardCopies();
        List<SnapshotName> all = reader.series().snapshots();
        if (name.equals(all.getFirst())) {
            loaded.load(name, destination.verified(name));
            return SelfCheckResult.UNKNOWN;
        }
        String location = reader.location(name.text());
        checks.put(location, SelfCheckResult.UNKNOWN);
        SnapshotFile file = destination.verified(name);
        if (all.stream().noneMatch(loaded::isAt)) {
            loaded.load(name, file);
            return SelfCheckResult.UNKNOWN;
        }
        SelfCheckResult result = loaded.compareWith(reader, name, file);
        checks.put(location, result);
        return result;
    }

    /** Each run of files that continue each other makes a span, from the first snapshot within it. */
    private void follow(SeriesReader reader, Deque<SnapshotName> snapshots) throws InterruptedException {
        Series series = reader.series();
        if (!series.files().isEmpty()
                && !snapshots.isEmpty()
                && snapshots.getFirst().revision() < series.name(0).after()) {
            problems.add(reader.missing(series.name(0).number() - 1));
        }
        int begin = 0;
        for (int index = 0; index < series.files().size(); index++) {
            if (thorough && index % AT_ONCE == 0) {
                destination.discardCopies();
                destination.fetch(series.files()
                        .subList(index, Math.min(index + AT_ONCE, series.files().size())));
            }
            if (thorough || !isFollowedByItsSuccessor(series, index)) {
                ChangeFileSummary read = reader.read(index, Optional.empty());
                reader.problemAfter(index, read).ifPresent(problems::add);
                if (!reader.continues(index, read)) {
                    Instant to = read.position()
                            .map(BackupPosition::complete)
                            .orElse(series.name(index).begun());
                    addRun(snapshots, series.name(begin).after(), reader.lastRevision(index, read), to);
                    begin = index + 1;
                }
            }
        }
        addRun(snapshots, Long.MAX_VALUE, Long.MAX_VALUE, Instant.EPOCH);
    }

    private static boolean isFollowedByItsSuccessor(Series series, int index) {
        return index + 1 < series.files().size()
                && series.name(index + 1).number() == series.name(index).number() + 1;
    }

    private void addRun(Deque<SnapshotName> snapshots, long after, long last, Instant to) {
        while (!snapshots.isEmpty() && snapshots.getFirst().revision() < after) {
            SnapshotName alone = snapshots.removeFirst();
            add(alone, alone.revision(), alone.saved());
        }
        if (snapshots.isEmpty() || snapshots.getFirst().revision() > last) {
            return;
        }
        SnapshotName first = snapshots.removeFirst();
        SnapshotName previous = first;
        while (!snapshots.isEmpty() && snapshots.getFirst().revision() <= last) {
            SnapshotName next = snapshots.removeFirst();
            if (mismatches.contains(next)) {
                add(first, previous.revision(), previous.saved());
                gap = "the saved changes failed the self-check";
                first = next;
            }
            previous = next;
        }
        add(first, last, to);
    }

    private void add(SnapshotName first, long last, Instant to) {
        spans.add(new Span(first, last, to.isAfter(first.saved()) ? to : first.saved(), spans.isEmpty() ? "" : gap));
        gap = "changes are missing";
    }
}
