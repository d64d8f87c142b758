package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.session.StateDirectory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a {@link Retention} deletes from a directory: snapshots, and the change files that no remaining snapshot needs.
 *
 * @param changes names of files and pieces
 * @param incomplete names of the files of snapshots whose upload or deletion was interrupted
 * @param checks names of the files with the self-check results of the deleted snapshots, and of outdated markers
 * @param markers names of the files to create first; see {@link EmptiedSeries} and {@link LossCheck}
 * @param kept the expired snapshots that stay, because they may be the last from before a loss of data
 */
public record Pruning(
        SnapshotStorage storage,
        List<StoredSnapshot> snapshots,
        List<String> changes,
        List<String> incomplete,
        List<String> checks,
        List<String> markers,
        List<StoredSnapshot> kept) {

    /** @param candidates the snapshots that may be deleted, the newest first */
    public static Pruning of(
            SnapshotStorage storage,
            List<StoredSnapshot> candidates,
            Retention retention,
            Instant now,
            StateDirectory stateDirectory)
            throws InterruptedException {
        Set<String> names = storage.names();
        List<DataLoss> losses = DataLoss.among(candidates.stream()
                .filter(snapshot -> SnapshotName.parse(snapshot.name()).isEmpty())
                .toList());
        Set<SnapshotName> needed = new RetainedSpan(retention.age(), retention.age())
                .needed(Series.among(names), completeAmong(candidates), now);
        return of(
                new LossCheck(storage, candidates, stateDirectory),
                names,
                without(needed, retention.expired(candidates, losses, now)),
                List.of());
    }

    /** What a backup agent deletes. It does not touch the snapshots that others have put into the destination. */
    public static Pruning ofAgent(
            SnapshotStorage storage, Retention retention, RetainedSpan span, Instant now, StateDirectory stateDirectory)
            throws InterruptedException {
        Set<String> names = storage.names();
        List<StoredSnapshot> own = storage.newestFirst().stream()
                .filter(snapshot -> SnapshotName.parse(snapshot.name()).isPresent())
                .sorted(Comparator.comparing((StoredSnapshot snapshot) -> SnapshotName.parse(snapshot.name())
                                .orElseThrow()
                                .series())
                        .reversed())
                .toList();
        List<Series> all = Series.among(names);
        Predicate<SnapshotName> complete = completeAmong(own);
        List<String> incomplete = all.stream()
                .flatMap(series -> span.replaced(series, complete, now).stream())
                .flatMap(snapshot -> Stream.of(snapshot.text(), snapshot.text() + ".json"))
                .filter(names::contains)
                .toList();
        return of(
                new LossCheck(storage, own, stateDirectory),
                names,
                without(span.needed(all, complete, now), retention.expired(own, List.of(), now)),
                incomplete);
    }

    private static Predicate<SnapshotName> completeAmong(List<StoredSnapshot> snapshots) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.manifest().isPresent())
                .flatMap(snapshot -> SnapshotName.parse(snapshot.name()).stream())
                .collect(Collectors.toSet())::contains;
    }

    private static List<StoredSnapshot> without(Set<SnapshotName> needed, List<StoredSnapshot> snapshots) {
        return snapshots.stream()
                .filter(snapshot -> SnapshotName.parse(snapshot.name())
                        .filter(needed::contains)
                        .isEmpty())
                .toList();
    }

    private static Pruning of(
            LossCheck losses, Set<String> existing, List<StoredSnapshot> unneeded, List<String> incomplete)
            throws InterruptedException {
        List<StoredSnapshot> expired = new ArrayList<>(unneeded);
        List<Series> before = Series.among(existing);
        if (!before.isEmpty() && !before.getLast().snapshots().isEmpty()) {
            String current = before.getLast().snapshots().getLast().text();
            expired.removeIf(snapshot -> snapshot.name().equals(current)); // whatever the clock said when it was saved
        }
        List<EmptiedSeries> emptied = EmptiedSeries.among(existing);
        expired.removeIf(snapshot -> SnapshotName.parse(snapshot.name())
                .filter(name -> emptied.stream().anyMatch(series -> series.follows(name.series())))
                .isPresent());
        Map<StoredSnapshot, LossCheck.Verdict> verdicts = losses.toKeep(expired, existing);
        List<StoredSnapshot> kept = List.copyOf(verdicts.keySet());
        expired.removeAll(kept);
        if (expired.isEmpty() && incomplete.isEmpty()) {
            return new Pruning(losses.storage(), List.of(), List.of(), List.of(), List.of(), List.of(), kept);
        }
        List<String> deleted = Stream.concat(expired.stream().map(StoredSnapshot::name), incomplete.stream())
                .toList();
        Set<String> names = new HashSet<>(existing);
        deleted.forEach(names::remove);
        List<String> markers = Stream.concat(
                        emptied.stream().map(EmptiedSeries::marker),
                        kept.stream()
                                .filter(each -> verdicts.get(each) == LossCheck.Verdict.LOSS)
                                .map(LossCheck::marker))
                .toList();

        return new Pruning(
                losses.storage(),
                expired,
                unusedChanges(names, before),
                incomplete,
                unusedRecords(names, deleted, markers),
                markers.stream().filter(name -> !names.contains(name)).toList(),
                kept);
    }

    private static List<String> unusedChanges(Set<String> names, List<Series> before) {
        return Series.among(names).stream()
                .filter(series -> !series.snapshots().isEmpty()
                        || !series.id().equals(before.getLast().id()))
                .flatMap(series -> unused(series).stream())
                .flatMap(file -> file.parts().stream())
                .filter(names::contains)
                .toList();
    }

    private static List<String> unusedRecords(Set<String> names, List<String> deleted, List<String> markers) {
        Stream<String> outdated = names.stream()
                .filter(name -> name.endsWith(EmptiedSeries.SUFFIX) && !markers.contains(name))
                .filter(name -> SnapshotName.parse(name.replace(EmptiedSeries.SUFFIX, ""))
                        .isPresent());
        Stream<String> checks = deleted.stream()
                .flatMap(name -> SnapshotName.parse(name).stream())
                .flatMap(snapshot -> Stream.of(SelfCheckResult.values()).map(result -> result.fileName(snapshot)))
                .filter(names::contains);
        return Stream.concat(checks, outdated).toList();
    }

    private static List<StoredChangeFile> unused(Series series) {
        if (series.snapshots().isEmpty()) {
            return series.files();
        }
        SnapshotName oldest = series.snapshots().getFirst();
        int needed = series.last(
                file -> file.after() <= oldest.revision() && !file.begun().isAfter(oldest.saved()));
        return series.files().subList(0, Math.max(0, needed));
    }

    public boolean isEmpty() {
        return snapshots.isEmpty() && incomplete.isEmpty();
    }

    /** A sentence for each expired snapshot that stays. */
    public List<String> keptNotes() {
        return kept.stream()
                .map(each -> "keeping " + each.name() + ": it may be the last snapshot from before a loss of data")
                .toList();
    }

    /** What is deleted, for a message. */
    public String text() {
        String names = Stream.concat(snapshots.stream().map(StoredSnapshot::name), incomplete.stream())
                .collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? names
                : names + ", and " + changes.size() + " change files that no other snapshot needs";
    }

    /** Snapshots go first, so that none is left without its changes if this is interrupted. */
    public void apply() throws InterruptedException {
        for (String marker : markers) {
            storage.storeEmpty(marker);
        }
        storage.deleteAll(snapshots);
        storage.delete(
                Stream.of(incomplete, checks, changes).flatMap(List::stream).toList());
    }
}
